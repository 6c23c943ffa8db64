package dev.rmq.broker.tuning;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.jna.Native;
import com.sun.jna.NativeLong;
import com.sun.jna.Pointer;

import org.apache.rocketmq.store.DispatchRequest;
import org.apache.rocketmq.store.MappedFileQueue;
import org.apache.rocketmq.store.logfile.MappedFile;
import org.apache.rocketmq.store.util.LibC;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.Random;

public class PreparedLogTest {
    /** The last step of each file is shorter than the others. */
    private static final int FILE_SIZE = 3 * PreparedLog.LEAD + 5000;

    @TempDir Path root;

    private MappedFile file;
    private long preparedInFile;

    @Test
    public void preparesEachFileAheadOfItsMessagesAndChangesNone() throws Exception {
        MappedFileQueue files = new MappedFileQueue(root.toString(), FILE_SIZE, null);
        PreparedLog log = new PreparedLog(recordingLibc(), files);
        Random random = new Random(1);
        for (int round = 0; round < 3; round++) {
            byte[] expected = new byte[FILE_SIZE];
            random.nextBytes(expected);
            file = files.getLastMappedFile(0);
            preparedInFile = 0;
            for (int at = 0; at < FILE_SIZE; at = file.getWrotePosition()) {
                int size = Math.min(1 + random.nextInt(20_000), FILE_SIZE - at);
                assertTrue(file.appendMessage(expected, at, size));
                long offset = file.getFileFromOffset() + at;
                log.dispatch(
                        new DispatchRequest("t", 0, offset, size, 0, 0, 0, "", "", 0, 0, null));

                assertTrue(preparedInFile >= at + size);
                assertTrue(preparedInFile <= at + PreparedLog.LEAD + PreparedLog.STEP);
            }
            assertEquals(FILE_SIZE, preparedInFile);
            assertArrayEquals(expected, Files.readAllBytes(Paths.get(file.getFileName())));
        }
        files.destroy();
    }

    private LibC recordingLibc() {
        return (LibC)
                Proxy.newProxyInstance(
                        LibC.class.getClassLoader(),
                        new Class<?>[] {LibC.class},
                        (proxy, method, arguments) -> {
                            Pointer start =
                                    Native.getDirectBufferPointer(file.getMappedByteBuffer());
                            long from =
                                    Pointer.nativeValue((Pointer) arguments[0])
                                            - Pointer.nativeValue(start);
                            if (arguments[2].equals(LibC.MADV_NORMAL)) {
                                assertEquals(preparedInFile, from);
                                preparedInFile += ((NativeLong) arguments[1]).longValue();
                            }
                            return method.invoke(LibC.INSTANCE, arguments);
                        });
    }
}
