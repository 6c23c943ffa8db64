package dev.rmq.agent.tools;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rmq.agent.DurableFiles;
import dev.rmq.agent.json.Json;
import dev.rmq.agent.remoting.Tls;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.URL;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.security.GeneralSecurityException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import javax.net.ssl.HttpsURLConnection;

/** The API server, as the Pod's service account. */
final class KubernetesApi implements Secrets.Api {
    private static final Path ACCOUNT = Paths.get("/var/run/secrets/kubernetes.io/serviceaccount");
    private static final int TIMEOUT_MS = 15_000;

    private final Context context;

    KubernetesApi(Context context) {
        this.context = context;
    }

    @Override
    public void requireDns() throws IOException {
        String rendered = context.variable("CLUSTER_DOMAIN");
        try {
            InetAddress.getByName("kubernetes.default.svc." + rendered);
        } catch (UnknownHostException e) {
            String actual = searchedDomain(DurableFiles.readText(Paths.get("/etc/resolv.conf")));
            if (actual == null || actual.equals(rendered)) {
                throw new IOException("the cluster's DNS does not resolve " + e.getMessage(), e);
            }
            throw new IOException(
                    "this Kubernetes cluster's domain is not "
                            + rendered
                            + ". Set `dns.clusterDomain: "
                            + actual
                            + "` in the values, and apply them again",
                    e);
        }
    }

    /** The Pod mounts the key {@code username} of each Secret that exists. */
    @Override
    public boolean isMounted(String name) {
        return Files.exists(Paths.get("/run/rmq-secrets", name, "username"));
    }

    @Override
    public boolean create(String secret, boolean isDryRun)
            throws IOException, GeneralSecurityException {
        String namespace = DeclaredUsers.readSecret(ACCOUNT.resolve("namespace"));
        URL url =
                new URL(
                        "https",
                        context.variable("KUBERNETES_SERVICE_HOST"),
                        Integer.parseInt(context.variable("KUBERNETES_SERVICE_PORT")),
                        "/api/v1/namespaces/"
                                + namespace
                                + (isDryRun ? "/secrets?dryRun=All" : "/secrets"));
        HttpsURLConnection request = (HttpsURLConnection) url.openConnection(Proxy.NO_PROXY);
        request.setSSLSocketFactory(Tls.trusting(ACCOUNT.resolve("ca.crt").toString()));
        request.setConnectTimeout(TIMEOUT_MS);
        request.setReadTimeout(TIMEOUT_MS);
        request.setInstanceFollowRedirects(false);
        // The kubelet renews the token.
        String token = DeclaredUsers.readSecret(ACCOUNT.resolve("token"));
        request.setRequestProperty("Authorization", "Bearer " + token);
        request.setRequestProperty("Accept", "application/json");
        request.setRequestProperty("Content-Type", "application/json");
        request.setDoOutput(true);
        try (OutputStream body = request.getOutputStream()) {
            body.write(secret.getBytes(UTF_8));
        }
        int status = request.getResponseCode();
        try (InputStream body =
                status < 400 ? request.getInputStream() : request.getErrorStream()) {
            Json reply = status == 201 ? Json.parse("{}") : parse(body);
            // A conflict over a ResourceQuota has the status 409 too.
            if (status == 201 || reply.get("reason").text("").equals("AlreadyExists")) {
                return status == 201;
            }
            throw new IOException("HTTP " + status + " " + reply.get("message").text(""));
        }
    }

    private static Json parse(InputStream status) {
        try {
            return Json.parse(
                    status == null
                            ? "{}"
                            : new BufferedReader(new InputStreamReader(status, UTF_8))
                                    .lines()
                                    .collect(Collectors.joining()));
        } catch (IllegalArgumentException notFromKubernetes) {
            return Json.parse("{}");
        }
    }

    /** Returns the cluster's domain from the search list of a resolv.conf, or null. */
    static String searchedDomain(String resolverConfig) {
        Matcher domain =
                Pattern.compile("(?m)^search\\b.*\\ssvc\\.(\\S+?)\\.?(\\s|$)")
                        .matcher(resolverConfig);
        return domain.find() ? domain.group(1) : null;
    }
}
