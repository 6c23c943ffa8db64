package dev.rmq.agent.remoting;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * TLS for outgoing connections. Like RocketMQ's servers, it never checks host names.
 *
 * <p>With a CA file, it verifies the certificate chain of every server outside this Pod. The Pod's
 * own server is exempt, so that an expired certificate does not keep the agent from fencing it.
 */
public final class Tls implements X509TrustManager {
    private static final String OWN_POD = "127.0.0.1";

    private final SSLSocketFactory ownPod;
    private final SSLSocketFactory otherHosts;
    private final Set<String> rejectedHosts = ConcurrentHashMap.newKeySet();

    /** Trusts the certificates in a PEM file, or every server if {@code caFile} is empty. */
    Tls(String caFile) throws GeneralSecurityException {
        ownPod = factory(this);
        otherHosts = caFile.isEmpty() ? ownPod : trusting(caFile);
    }

    /** Returns sockets that trust only the certificates in a PEM file. */
    public static SSLSocketFactory trusting(String caFile) throws GeneralSecurityException {
        return factory(trustManagers(caFile));
    }

    /** Returns TLS with the CA file that the variable RMQ_TLS_CA names, if it is set. */
    static Tls fromEnvironment() throws GeneralSecurityException {
        return new Tls(System.getenv().getOrDefault("RMQ_TLS_CA", ""));
    }

    private static SSLSocketFactory factory(TrustManager... trust) throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust, null);
        return context.getSocketFactory();
    }

    private static TrustManager[] trustManagers(String caFile) throws GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("JKS");
        try (InputStream input = new FileInputStream(caFile)) {
            store.load(null, null);
            for (Certificate ca :
                    CertificateFactory.getInstance("X.509").generateCertificates(input)) {
                store.setCertificateEntry("ca" + store.size(), ca);
            }
            if (store.size() == 0) {
                throw new CertificateException("the file is empty");
            }
        } catch (IOException | CertificateException e) {
            throw new CertificateException(
                    "TLS verification needs a PEM CA certificate in "
                            + caFile
                            + ": "
                            + e.getMessage());
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        return trust.getTrustManagers();
    }

    Socket handshake(Socket tcp) throws IOException {
        return handshake(tcp, tcp.getInetAddress().getHostAddress());
    }

    Socket handshake(Socket tcp, String host) throws IOException {
        SSLSocketFactory factory = host.equals(OWN_POD) ? ownPod : otherHosts;
        SSLSocket socket = (SSLSocket) factory.createSocket(tcp, host, tcp.getPort(), true);
        try {
            socket.startHandshake();
        } catch (SSLHandshakeException e) {
            if (e.getCause() instanceof CertificateException && rejectedHosts.add(host)) {
                System.err.println(
                        "rmq-agent: rejected the certificate of " + host + ": " + e.getMessage());
            }
            throw e;
        }
        rejectedHosts.remove(host);
        return socket;
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) {
        throw new UnsupportedOperationException("the agent is not a TLS server");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) {
        // See the class comment.
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
