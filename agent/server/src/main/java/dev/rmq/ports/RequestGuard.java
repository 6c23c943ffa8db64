package dev.rmq.ports;

import dev.rmq.agent.DurableFiles;
import dev.rmq.agent.LockoutGuard;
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
import java.nio.file.Path;
import java.nio.file.Paths;
import java.security.GeneralSecurityException;
import java.util.Collections;
import java.util.Map;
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

    final Denials denials = new Denials();
    private final Members members;
    private final IntPredicate isPublic;
    private final Path secret;

    RequestGuard(Members members, IntPredicate isPublic, Path secret) {
        this.members = members;
        this.isPublic = isPublic;
        this.secret = secret;
    }

    /** Closes the port of a controller, or a broker's Raft port, before it listens. */
    static RequestGuard install(RemotingServer server) {
        return install(server, System.getProperty(LockoutGuard.MEMBERS), code -> false);
    }

    static RequestGuard install(RemotingServer server, String names, IntPredicate isPublic) {
        RequestGuard guard = new RequestGuard(Members.watch(names), isPublic, SECRET);
        server.setRequestPipeline(guard);
        return guard;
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
        Map<String, String> fields = request.getExtFields();
        try {
            return fields != null
                    && fields.containsKey("Signature")
                    && (peerSigner(request).verifies(fields, request.getBody())
                            || new Signer(read("username"), read("password"))
                                    .verifies(fields, request.getBody()));
        } catch (IOException | GeneralSecurityException noSecret) {
            return false;
        }
    }

    /** Signs a request to another controller, which then admits it from any address. */
    void sign(RemotingCommand request) {
        try {
            peerSigner(request)
                    .signedFields(Collections.emptyMap(), request.getBody())
                    .forEach(request::addExtField);
        } catch (IOException | GeneralSecurityException noSecret) {
            // The recipient still admits a member's address.
        }
    }

    /** Its signatures are valid for one request code, and for no broker. */
    private Signer peerSigner(RemotingCommand request)
            throws IOException, GeneralSecurityException {
        return new Signer("rmq-peer-" + request.getCode(), "rmq-peer " + read("password"));
    }

    /** Drops final line breaks, as the brokers' init container does. */
    private String read(String key) throws IOException {
        String text = DurableFiles.readText(secret.resolve(key)).replaceAll("\n+$", "");
        if (text.isEmpty()) {
            throw new IOException("the Secret has no " + key);
        }
        return text;
    }
}
