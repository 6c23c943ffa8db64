package dev.rmq.agent.tools;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.json.JsonObject;
import dev.rmq.agent.remoting.AclState;
import dev.rmq.agent.remoting.Client;
import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.RequestCode;
import dev.rmq.agent.remoting.Response;
import dev.rmq.agent.remoting.Signer;
import dev.rmq.agent.remoting.Transport;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The command {@code secrets}, which creates the missing Secrets with random passwords.
 *
 * <p>Each argument is {@code user NAME SECRET} or {@code administrator NAME SECRET}. The service
 * account can only create Secrets, so a dry run finds out whether one exists.
 */
final class Secrets {
    private static final int RETRY_SECONDS = 3;
    private static final int TIMEOUT_MS = 5000;

    /** What the command needs from Kubernetes. */
    interface Api {
        /** Takes a Secret as JSON. Returns false if one of that name exists. */
        boolean create(String secret, boolean isDryRun)
                throws IOException, GeneralSecurityException;

        /** Returns true if a Secret is known to exist. A full quota rejects even a dry run. */
        boolean isMounted(String name);

        /** Fails unless the cluster's DNS works. */
        void requireDns() throws IOException;
    }

    /** Connects to the brokers. */
    interface Brokers {
        Transport connect() throws IOException, GeneralSecurityException;
    }

    private final Context context;
    private final Api api;
    private final Brokers brokers;
    private final SecureRandom random = new SecureRandom();

    /** The users of the running brokers. Null until they are asked. */
    private Set<String> users;

    private boolean areUsersKnown;
    private boolean hasAcl;

    Secrets(Context context, Api api, Brokers brokers) {
        this.context = context;
        this.api = api;
        this.brokers = brokers;
    }

    /** Returns a client that signs as the administrator, if that Secret exists by now. */
    static Transport administrator() throws IOException, GeneralSecurityException {
        Path secret = Paths.get("/run/rmq-administrator");
        if (!Files.exists(secret.resolve("password"))) {
            return Client.forPod();
        }
        String name = DeclaredUsers.readSecret(secret.resolve("username"));
        return Client.signedBy(
                new Signer(name, DeclaredUsers.readSecret(secret.resolve("password"))));
    }

    /** Waits instead of failing, because a failed Job would not run again after the remedy. */
    int run(List<String> arguments) {
        List<String> pending = new ArrayList<>(arguments);
        Set<String> logged = new HashSet<>();
        while (true) {
            users = null;
            pending.removeIf(argument -> {
                String[] words = argument.split(" ");
                String problem = ensure(words[0].equals("administrator"), words[1], words[2]);
                if (problem != null && logged.add(argument + problem)) {
                    context.out.println("Waiting: the Secret " + words[2] + problem);
                }
                return problem == null;
            });
            if (pending.isEmpty()) {
                return Tools.SUCCESS;
            }
            context.sleep(RETRY_SECONDS);
        }
    }

    /** Returns null once the Secret exists, or else the reason. */
    private String ensure(boolean isAdministrator, String user, String name) {
        try {
            if (api.isMounted(name) || !api.create(secret(name, user, "dry-run"), true)) {
                context.out.println("The Secret " + name + " exists.");
                return null;
            }
            askBrokers();
            if (isAdministrator ? hasAcl : users.contains(user)) {
                return " is missing, but running brokers use the password of "
                        + user
                        + ". Restore it: see docs/guides/renew.md.";
            }
            if (!areUsersKnown) {
                return " is missing, and the brokers do not say whether they have user " + user;
            }
            create(name, user);
            return null;
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            return " cannot be created: "
                    + (e.getClass() == IOException.class ? e.getMessage() : e);
        }
    }

    private void create(String name, String user) throws IOException, GeneralSecurityException {
        String password = String.format("%032x", new BigInteger(128, random));
        try {
            if (api.create(secret(name, user, password), false)) {
                context.out.println("Created the Secret " + name + ".");
            }
        } catch (IOException e) {
            // An admission webhook may quote the request. The dry run shows lasting errors.
            throw new IOException("the request failed after a successful dry run");
        }
    }

    /** One broker's answer is enough, because all have the same users. */
    private void askBrokers() throws IOException, GeneralSecurityException {
        if (users != null) {
            return;
        }
        Transport transport = brokers.connect();
        Set<String> found = new HashSet<>();
        boolean isKnown = false;
        boolean mayRun = false;
        hasAcl = false;
        for (String address : context.addresses("BROKERS")) {
            AclState state = AclState.of(transport, address);
            mayRun |= state != AclState.NOT_RUNNING;
            isKnown |= state == AclState.OPEN;
            if (state == AclState.HAS_ACL) {
                hasAcl = true;
                Request request = new Request(RequestCode.AUTH_LIST_USER);
                Response list = transport.call(address, request, TIMEOUT_MS);
                isKnown |= list.isSuccess();
                for (Json user : list.json().items()) {
                    found.add(user.get("username").text(""));
                }
            }
        }
        if (!mayRun) {
            // Without DNS, running brokers look like absent ones.
            api.requireDns();
        }
        areUsersKnown = isKnown || !mayRun;
        users = found;
    }

    /** METADATA has the labels and annotations, as JSON. */
    private String secret(String name, String user, String password) {
        JsonObject metadata = JsonObject.of("name", name);
        metadata.putAll(Json.parse(context.variable("METADATA")).members());
        return Json.write(
                JsonObject.of("apiVersion", "v1")
                        .with("kind", "Secret")
                        .with("metadata", metadata)
                        .with(
                                "stringData",
                                JsonObject.of("username", user).with("password", password)));
    }
}
