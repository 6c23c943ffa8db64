package dev.rmq.proxy;

import dev.rmq.install.Internals;
import dev.rmq.install.Since;

import org.apache.rocketmq.proxy.common.ProxyContext;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Lets a proxy pass on the transaction checks of a broker that advertises a host name.
 *
 * <p>The proxy looks up the check's sender by IP address, in a table of advertised addresses. It
 * drops the check if that fails, so the transaction stays open.
 *
 * <p>A gRPC producer's group is named after its topic. It gets no check of another topic, whose
 * remoting producers happen to have that group.
 */
@Since("5.1.4")
final class TransactionChecks implements InvocationHandler {
    private static final String SERVICE =
            "proxy.service.relay.AbstractProxyRelayService#transactionService";
    private static final String ADD_CHECK =
            "proxy.service.transaction.TransactionService#addTransactionDataByBrokerAddr(8)"
                + "|proxy.service.transaction.TransactionService#addTransactionDataByBrokerAddr(7)";

    private final Object stock;

    /** The broker names by advertised address. */
    private final AtomicReference<?> brokers;

    private TransactionChecks(Object stock) {
        this.stock = stock;
        brokers =
                Internals.read(
                        stock,
                        "proxy.service.transaction.ClusterTransactionService#brokerAddrNameMapRef");
    }

    /** Wraps the transaction service that the proxy passes checks to. */
    static void install(ProxyParts proxy) {
        Object relay = proxy.processor().getProxyRelayService();
        Internals.intercept(relay, SERVICE, new TransactionChecks(Internals.read(relay, SERVICE)));
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        Map<?, ?> table = (Map<?, ?>) brokers.get();
        if (Internals.is(method, ADD_CHECK)) {
            // Before RocketMQ 5.3.0, the arguments lack the topic.
            if (arguments.length == 8 && isForeignCheck(arguments)) {
                return null;
            }
            if (table != null) {
                arguments[1] = advertisedAs((String) arguments[1], table.keySet());
            }
        }
        return Internals.passOn(stock, method, arguments);
    }

    /** The arguments begin with the connection's context, the broker, the topic and the group. */
    private static boolean isForeignCheck(Object[] arguments) {
        String connection = ((ProxyContext) arguments[0]).getAction();
        return String.valueOf(connection).contains("Grpc") && !arguments[2].equals(arguments[3]);
    }

    /** Returns the advertised address that resolves to {@code IP:port}, or else that argument. */
    static String advertisedAs(String address, Collection<?> advertised) {
        if (advertised.contains(address)) {
            return address;
        }
        for (Object each : advertised) {
            String candidate = each.toString();
            int colon = candidate.lastIndexOf(':');
            try {
                for (InetAddress ip : InetAddress.getAllByName(candidate.substring(0, colon))) {
                    if (address.equals(ip.getHostAddress() + candidate.substring(colon))) {
                        return candidate;
                    }
                }
            } catch (UnknownHostException e) {
                // That broker's Pod is gone, so it did not send the check.
            }
        }
        return address;
    }
}
