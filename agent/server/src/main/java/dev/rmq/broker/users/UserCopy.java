package dev.rmq.broker.users;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.alibaba.fastjson2.JSON;

import dev.rmq.agent.Pod;
import dev.rmq.agent.remoting.AclState;
import dev.rmq.broker.Calls;
import dev.rmq.install.Since;

import org.apache.rocketmq.auth.authentication.enums.UserType;
import org.apache.rocketmq.auth.authentication.factory.AuthenticationFactory;
import org.apache.rocketmq.auth.authentication.model.User;
import org.apache.rocketmq.auth.authentication.provider.AuthenticationMetadataProvider;
import org.apache.rocketmq.auth.authorization.factory.AuthorizationFactory;
import org.apache.rocketmq.auth.authorization.provider.AuthorizationMetadataProvider;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.auth.converter.AclConverter;
import org.apache.rocketmq.broker.auth.converter.UserConverter;
import org.apache.rocketmq.broker.out.BrokerOuterAPI;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.body.AclInfo;
import org.apache.rocketmq.remoting.protocol.body.UserInfo;
import org.apache.rocketmq.remoting.protocol.route.BrokerData;

import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Copies another broker's ACL users to a broker that has none, such as one on a new volume.
 *
 * <p>The ACL sync reaches a broker only after it has registered, and may be down. Proxies read
 * users from any registered group. The sync also lacks the restrictions that were set by hand.
 */
@Since("5.3.0")
public final class UserCopy {
    /** The system property that names the release's first broker group, if the ACL sync runs. */
    public static final String FIRST_GROUP = "rmq.acl.firstGroup";

    private static final int TIMEOUT_MS = 5000;
    private static final long STARTUP_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final BrokerController broker;
    private final AuthenticationMetadataProvider users;
    private final AuthorizationMetadataProvider rules;

    /** Takes a broker that has ACL. */
    public UserCopy(BrokerController broker) {
        this.broker = broker;
        users = AuthenticationFactory.getMetadataProvider(broker.getAuthConfig());
        rules = AuthorizationFactory.getMetadataProvider(broker.getAuthConfig());
    }

    static void install(BrokerController broker) throws InterruptedException {
        new UserCopy(broker).atStartup();
    }

    /** Gives up after a minute. Until a later copy or the sync, the broker denies those users. */
    private void atStartup() throws InterruptedException {
        if (hasUsers()) {
            return;
        }
        // The broker has not started its own client yet.
        BrokerOuterAPI api =
                new BrokerOuterAPI(broker.getNettyClientConfig(), broker.getAuthConfig());
        api.start();
        try {
            api.updateNameServerAddressList(broker.getBrokerConfig().getNamesrvAddr());
            long start = System.nanoTime();
            for (Exception failure = fromAny(api); failure != null; failure = fromAny(api)) {
                if (System.nanoTime() - start > STARTUP_NANOS) {
                    Pod.AGENT.log("cannot copy the ACL users yet: " + failure);
                    return;
                }
                Thread.sleep(1000);
            }
        } finally {
            api.shutdown();
        }
    }

    /** Returns null if users were copied, or if no registered broker has any. */
    private Exception fromAny(BrokerOuterAPI api) {
        Set<String> sources;
        try {
            sources = sources(api.getBrokerClusterInfo().getBrokerAddrTable());
        } catch (Exception e) {
            return e;
        }

        Exception failure = null;
        for (String source : sources) {
            try {
                from(api, source);
            } catch (Exception e) {
                failure = e;
            }
        }
        return hasUsers() ? null : failure;
    }

    /** Other groups may belong to another cluster that shares the name servers. */
    private Set<String> sources(Map<String, BrokerData> groups) {
        Set<String> sources = new LinkedHashSet<>();
        String ownGroup = broker.getBrokerConfig().getBrokerName();
        for (String name : Arrays.asList(ownGroup, System.getProperty(FIRST_GROUP))) {
            if (groups.containsKey(name)) {
                sources.addAll(groups.get(name).getBrokerAddrs().values());
            }
        }
        sources.remove(broker.getBrokerAddr());
        return sources;
    }

    /** Does nothing if this broker already has an ordinary user, or if the source has no ACL. */
    public void from(BrokerOuterAPI api, String source) throws Exception {
        if (hasUsers() || !hasAcl(api, source)) {
            return;
        }
        List<UserInfo> accounts = list(api, source, RequestCode.AUTH_LIST_USER, UserInfo.class);
        List<AclInfo> acls = list(api, source, RequestCode.AUTH_LIST_ACL, AclInfo.class);

        // The rules come first, so that no user exists without its Deny rules.
        for (AclInfo acl : acls) {
            rules.createAcl(AclConverter.convertAcl(acl)).join();
        }
        for (UserInfo account : accounts) {
            if (users.getUser(account.getUsername()).join() == null) {
                users.createUser(UserConverter.convertUser(account)).join();
            }
        }
        if (hasUsers()) {
            Pod.AGENT.log("copied ACL users from " + source);
        }
    }

    private static boolean hasAcl(BrokerOuterAPI api, String source) throws Exception {

        String config =
                new String(
                        Calls.read(api, source, RequestCode.GET_BROKER_CONFIG, TIMEOUT_MS), UTF_8);
        return Pattern.compile("(?m)^" + AclState.USERS_KEY + "=\\S").matcher(config).find();
    }

    private boolean hasUsers() {
        for (User user : users.listUser(null).join()) {
            if (user.getUserType() != UserType.SUPER) {
                return true;
            }
        }
        return false;
    }

    private static <T> List<T> list(BrokerOuterAPI api, String source, int code, Class<T> type)
            throws Exception {
        byte[] body = Calls.read(api, source, code, TIMEOUT_MS);
        try {
            return body == null
                    ? Collections.emptyList()
                    : JSON.parseArray(new String(body, UTF_8), type);
        } catch (RuntimeException e) {
            // The parser's message quotes the response, which contains passwords.
            throw new IllegalStateException(source + " sent a malformed list");
        }
    }
}
