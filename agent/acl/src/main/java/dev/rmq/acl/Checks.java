package dev.rmq.acl;

import org.apache.commons.lang3.StringUtils;
import org.apache.rocketmq.auth.authentication.model.User;
import org.apache.rocketmq.auth.authorization.context.DefaultAuthorizationContext;
import org.apache.rocketmq.auth.authorization.model.Resource;
import org.apache.rocketmq.common.action.Action;
import org.apache.rocketmq.common.resource.ResourcePattern;
import org.apache.rocketmq.common.resource.ResourceType;
import org.apache.rocketmq.remoting.protocol.NamespaceUtil;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The permissions that one request needs. The request is allowed only if its user has them all. */
final class Checks {
    private final String cluster;
    private final List<DefaultAuthorizationContext> all = new ArrayList<>();

    /** The checks before this index have a caller. */
    private int identified;

    /** Starts with RocketMQ's own checks. {@code stock} may be null. */
    Checks(String cluster, List<DefaultAuthorizationContext> stock) {
        this.cluster = cluster;
        if (stock != null) {
            all.addAll(stock);
        }
        identified = all.size();
    }

    List<DefaultAuthorizationContext> list() {
        return all;
    }

    void clear() {
        all.clear();
        identified = 0;
    }

    boolean hasAdditions() {
        return all.size() > identified;
    }

    /** Requires any one of the actions on a topic. */
    void topic(String name, Action... actions) {
        addNamed(name, Resource.ofTopic(name), actions);
    }

    void group(String name, Action... actions) {
        addNamed(name, Resource.ofGroup(name), actions);
    }

    /** Requires the permission to read a topic. A retry topic belongs to its consumer group. */
    void read(String topic) {
        if (NamespaceUtil.isRetryTopic(topic)) {
            group(topic, Action.SUB);
        } else {
            topic(topic, Action.SUB);
        }
    }

    void subscription(String topic, String group) {
        topic(topic, Action.SUB);
        group(group, Action.SUB);
    }

    /** Requires the permission to list all topics, or all consumer groups. */
    void listAll(ResourceType type) {
        add(Resource.of(type, null, ResourcePattern.ANY), Action.LIST);
    }

    void cluster(Action action) {
        add(Resource.ofCluster(cluster), action);
    }

    /** Lets the action {@code List} satisfy each check that {@code Get} satisfies. */
    void acceptListForGet() {
        for (DefaultAuthorizationContext check : all) {
            if (check.getActions().contains(Action.GET)) {
                List<Action> actions = new ArrayList<>(check.getActions());
                actions.add(Action.LIST);
                check.setActions(actions);
            }
        }
    }

    /** Requires a super user, or a user with every permission on the cluster. */
    void administrator() {
        cluster(Action.ALL);
    }

    /** Assigns the checks that have no caller yet. {@code peer} is the caller's HOST:PORT. */
    void identify(String user, String peer, String channelId, String rpcCode) {
        for (DefaultAuthorizationContext check : all.subList(identified, all.size())) {
            check.setSubject(User.of(user));
            check.setSourceIp(StringUtils.substringBeforeLast(peer, ":"));
            check.setChannelId(channelId);
            check.setRpcCode(rpcCode);
        }
        identified = all.size();
    }

    private void addNamed(String name, Resource resource, Action... actions) {
        if (StringUtils.isBlank(name)) {
            administrator();
        } else {
            add(resource, actions);
        }
    }

    private void add(Resource resource, Action... actions) {
        all.add(DefaultAuthorizationContext.of(null, resource, Arrays.asList(actions), null));
    }
}
