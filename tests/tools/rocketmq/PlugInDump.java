import java.io.File;
import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;

/** Prints the classes in a directory of jars that a broker's config can name. */
public final class PlugInDump {
    private static final Pattern PLUG_IN =
            Pattern.compile(
                    "org/apache/rocketmq/((auth|tieredstore)/[\\w/]*(Provider|Strategy|FileSegment"
                            + "|MetadataStore|MetadataManager|MessageStore))\\.class");

    private PlugInDump() {}

    public static void main(String[] args) throws IOException {
        for (File file : new File(args[0]).listFiles((parent, name) -> name.endsWith(".jar"))) {
            try (ZipFile jar = new ZipFile(file)) {
                jar.stream()
                        .map(entry -> PLUG_IN.matcher(entry.getName()))
                        .filter(Matcher::matches)
                        .forEach(match -> System.out.println(match.group(1).replace('/', '.')));
            }
        }
    }
}
