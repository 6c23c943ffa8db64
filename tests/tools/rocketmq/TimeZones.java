import java.io.PrintStream;
import java.util.Arrays;
import java.util.List;
import java.util.TimeZone;

/** Prints those of its arguments that Java does not know as a time zone: for them it takes GMT. */
public final class TimeZones {
    private TimeZones() {
    }

    public static void main(String[] args) throws Exception {
        PrintStream output = Setters.quietOutput();
        List<String> known = Arrays.asList(TimeZone.getAvailableIDs());
        for (String name : args) {
            if (!known.contains(name)) {
                output.println(name);
            }
        }
    }
}
