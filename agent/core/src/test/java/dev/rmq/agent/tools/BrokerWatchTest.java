package dev.rmq.agent.tools;

import static dev.rmq.agent.remoting.RequestCode.AUTH_LIST_ACL;
import static dev.rmq.agent.remoting.RequestCode.AUTH_LIST_USER;
import static dev.rmq.agent.remoting.RequestCode.GET_BROKER_CONFIG;
import static dev.rmq.agent.remoting.RequestCode.TCP_PROBE;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.rmq.agent.remoting.Response;
import dev.rmq.agent.remoting.Response.Outcome;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.stream.Collectors;

public class BrokerWatchTest {
    private static final String BROKER = "pod-0:10911";

    @TempDir Path folder;

    private final FakeCluster cluster = new FakeCluster();

    private void setPort(Outcome outcome) {
        cluster.handle(BROKER, TCP_PROBE, request -> Response.of(outcome));
    }

    @Test
    public void comparesEveryMinuteAndAfterARestartAndSparesASlowBroker() throws IOException {
        setPort(Outcome.ANSWERED);
        cluster.respond(BROKER, GET_BROKER_CONFIG, "brokerName=a\n");
        cluster.respond(BROKER, AUTH_LIST_USER, "[]");
        cluster.respond(BROKER, AUTH_LIST_ACL, "[]");
        cluster.events.put(70L, () -> setPort(Outcome.REFUSED));
        cluster.events.put(80L, () -> setPort(Outcome.ANSWERED));
        cluster.events.put(100L, () -> cluster.timeOut(BROKER, GET_BROKER_CONFIG));
        cluster.limitSeconds = 170;

        Path file =
                Files.write(
                        Files.createTempFile(folder, "", ""),
                        Collections.singleton("sync managed"));
        DeclaredUsers declared = new DeclaredUsers(file, folder);
        Context context = cluster.context();
        BrokerWatch watch = new BrokerWatch(context, BROKER, "a");
        while (cluster.seconds() < cluster.limitSeconds) {
            watch.step(declared);
            context.sleep(1);
        }
        assertEquals(
                "0s 60s 80s 140s 152s 164s",
                cluster.requests(GET_BROKER_CONFIG).stream()
                        .map(request -> request.split(" ")[0])
                        .collect(Collectors.joining(" ")));
        assertEquals(Collections.singletonList(BROKER + " did not respond"), watch.problems);
    }
}
