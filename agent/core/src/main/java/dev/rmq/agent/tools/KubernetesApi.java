package dev.rmq.agent.tools;

import static java.nio.charset.StandardCharsets.UTF_8;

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
import java.nio.file.Path;
import java.nio.file.Paths;
import java.security.GeneralSecurityException;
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
        InetAddress.getByName("kubernetes.default.svc." + context.variable("CLUSTER_DOMAIN"));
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
            if (status == 201 || status == 409) {
                return status == 201;
            }
            throw new IOException("HTTP " + status + " " + message(body));
        }
    }

    private static String message(InputStream status) {
        if (status == null) {
            return "";
        }
        BufferedReader reader = new BufferedReader(new InputStreamReader(status, UTF_8));
        try {
            return Json.parse(reader.lines().collect(Collectors.joining())).get("message").text("");
        } catch (IllegalArgumentException notFromKubernetes) {
            return "";
        }
    }
}
