package dev.rmq.ports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MINUTES;

import dev.rmq.agent.remoting.Signer;

import org.apache.rocketmq.acl.common.AclClientRPCHook;
import org.apache.rocketmq.acl.common.SessionCredentials;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;

/** RocketMQ's own client signs the requests. */
public final class RequestGuardTest {
    private static final int READ = 105;
    private static final int CHANGE = 103;

    @TempDir Path folder;

    private final Map<String, String> dns = new HashMap<>();
    private final Members members = new Members(Arrays.asList("own", "guest"), this::lookUp);

    private InetAddress[] lookUp(String name) throws UnknownHostException {
        if (!dns.containsKey(name)) {
            throw new UnknownHostException(name);
        }
        return InetAddress.getAllByName(dns.get(name));
    }

    private boolean isMember(String address) throws IOException {
        return members.contains(InetAddress.getByName(address));
    }

    @Test
    public void admitsReadsMembersAndTheAdministrator() throws IOException {
        dns.put("own", "192.0.2.1");
        members.refresh(0);
        Path secret = folder;
        RequestGuard guard = new RequestGuard(members, code -> code == READ, secret);
        String[] sources = {"192.0.2.1", "127.0.0.1", "::1", "192.0.2.2", "127.0.0.6"};
        Random random = new Random(1);
        for (int round = 0; round < 2000; round++) {
            String password = " \"p\\" + random.nextInt();
            int fault = random.nextInt(8);
            Files.write(secret.resolve("username"), "admin\n".getBytes(UTF_8));
            Files.write(secret.resolve("password"), (fault == 1 ? "" : password).getBytes(UTF_8));
            if (fault == 2) {
                Files.delete(secret.resolve("password"));
            }
            int code = random.nextInt(4) == 0 ? READ : CHANGE;
            RemotingCommand request = RemotingCommand.createRequestCommand(code, null);
            request.setBody(random.nextBoolean() ? null : new byte[] {(byte) random.nextInt()});
            if (fault != 3) {
                request.addExtField("brokerName", "\u4e2d" + round);
                SessionCredentials user =
                        new SessionCredentials(
                                fault == 4 ? "app" : "admin", fault == 5 ? "other" : password);
                new AclClientRPCHook(user).doBeforeRequest("", request);
            }
            if (fault == 6) {
                request.addExtField("brokerAddr", "forged");
            } else if (fault == 7) {
                request.setBody(new byte[2]);
            }

            int source = random.nextInt(sources.length);
            assertEquals(
                    code == READ || source == 0 || fault == 0,
                    guard.admits(InetAddress.getByName(sources[source]), request),
                    "round " + round);
        }
    }

    @Test
    public void noAddressOfTheOwnPodIsAMember() throws IOException {
        for (NetworkInterface own : Collections.list(NetworkInterface.getNetworkInterfaces())) {
            for (InetAddress address : Collections.list(own.getInetAddresses())) {
                dns.put("own", address.getHostAddress());
                members.refresh(0);
                assertFalse(members.contains(address), address.toString());
            }
        }
    }

    @Test
    public void aControllersSignatureIsValidForOneCodeAndOnePassword() throws Exception {
        InetAddress translated = InetAddress.getByName("192.0.2.1");
        RequestGuard guard = new RequestGuard(members, code -> false, folder);
        RemotingCommand vote = RemotingCommand.createRequestCommand(51001, null);
        vote.setBody(new byte[] {1});
        guard.sign(vote);
        assertFalse(guard.admits(translated, vote));

        Files.writeString(folder.resolve("username"), "admin");
        Files.writeString(folder.resolve("password"), "first");
        guard.sign(vote);
        assertTrue(guard.admits(translated, vote));
        assertFalse(
                new Signer("rmq-peer-51001", "first")
                        .verifies(vote.getExtFields(), vote.getBody()));
        vote.setCode(1002);
        assertFalse(guard.admits(translated, vote));
        vote.setCode(51001);
        Files.writeString(folder.resolve("password"), "second");
        assertFalse(guard.admits(translated, vote));
    }

    @Test
    public void membersOutlastAnOutageOfDnsButNotTheirName() throws IOException {
        dns.put("own", "192.0.2.1");
        dns.put("guest", "192.0.2.2");
        members.refresh(0);

        dns.clear();
        members.refresh(MINUTES.toNanos(60));
        assertTrue(isMember("192.0.2.1") && isMember("192.0.2.2"));

        dns.put("own", "192.0.2.3");
        members.refresh(MINUTES.toNanos(61));
        assertTrue(isMember("192.0.2.3"));
        assertFalse(isMember("192.0.2.1") || isMember("192.0.2.2"));
    }
}
