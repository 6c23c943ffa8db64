package dev.rmq.ports;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rmq.agent.remoting.Signer;

import io.netty.channel.ChannelHandlerContext;

import org.apache.rocketmq.common.AbortProcessException;
import org.apache.rocketmq.remoting.RemotingServer;
import org.apache.rocketmq.remoting.pipeline.RequestPipeline;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.security.GeneralSecurityException;
import java.util.function.IntPredicate;

/**
 * Closes a remoting port that has no ACL to everyone but the members and the administrator.
 *
 * <p>It is no {@code RPCHook}, because a hook gets the address that a client claims in a PROXY
 * protocol header.
 */
public final class RequestGuard implements RequestPipeline {
    /** The administrator's Secret. It can be missing, and can change at any time. */
    private static final Path SECRET = Paths.get("/run/rmq-administrator");

    private final Members members;
    private final IntPredicate isPublic;
    private final Path secret;
    private final Denials denials = new Denials();

    RequestGuard(Members members, IntPredicate isPublic, Path secret) {
        this.members = members;
        this.isPublic = isPublic;
        this.secret = secret;
    }

    /** Closes the port of a controller, or a broker's Raft port, before it listens. */
    public static void install(RemotingServer server) {
        install(server, System.getProperty(Members.PROPERTY), code -> false);
    }

    static void install(RemotingServer server, String names, IntPredicate isPublic) {
        server.setRequestPipeline(new RequestGuard(Members.watch(names), isPublic, SECRET));
    }

    @Override
    public void execute(ChannelHandlerContext context, RemotingCommand request) {
        InetAddress source = ((InetSocketAddress) context.channel().remoteAddress()).getAddress();
        if (!admits(source, request)) {
            denials.log("request " + request.getCode(), source);
            throw new AbortProcessException(
                    ResponseCode.NO_PERMISSION,
                    "This request needs the administrator's signature, or the address of one of the"
                            + " cluster's Pods. To let another cluster use these name servers, list"
                            + " it in namesrv.guests");
        }
    }

    boolean admits(InetAddress source, RemotingCommand request) {
        return isPublic.test(request.getCode()) || members.contains(source) || isSigned(request);
    }

    private boolean isSigned(RemotingCommand request) {
        try {
            return request.getExtFields() != null
                    && request.getExtFields().containsKey("Signature")
                    && new Signer(read("username"), read("password"))
                            .verifies(request.getExtFields(), request.getBody());
        } catch (IOException | GeneralSecurityException | IllegalArgumentException noSecret) {
            return false;
        }
    }

    /** Drops final line breaks, as the brokers' init container does. */
    private String read(String key) throws IOException {
        return new String(Files.readAllBytes(secret.resolve(key)), UTF_8).replaceAll("\n+$", "");
    }
}
