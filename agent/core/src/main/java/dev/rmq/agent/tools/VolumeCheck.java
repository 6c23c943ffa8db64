package dev.rmq.agent.tools;

import dev.rmq.agent.ha.Group;
import dev.rmq.agent.ha.Member;
import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.RequestCode;
import dev.rmq.agent.remoting.Response;

import java.io.IOException;
import java.util.Arrays;

/** The {@code inspect} command, which describes a store or decides whether one may be deleted. */
final class VolumeCheck {
    private final Context context;
    private final Group group;
    private final BrokerStore store;

    VolumeCheck(Context context, Group group, BrokerStore store) {
        this.context = context;
        this.group = group;
        this.store = store;
    }

    String summary() throws IOException {
        return group.self.pod + ": " + store.summary() + (isMaster(group.local) ? ", master" : "");
    }

    /** Returns only if it is certain that deleting the volume of this Pod loses nothing. */
    String require(String pod) throws IOException {
        String obstacle = obstacle(ControllerState.read(context, group), pod);
        if (!obstacle.isEmpty()) {
            throw new Failure(
                    "Keep the volume of " + pod + ": " + obstacle + ". See docs/guides/recover.md");
        }
        return "The volume of " + pod + " can be replaced.";
    }

    /** Returns why the volume of a broker or a controller must be kept, or an empty string. */
    String obstacle(ControllerState controllers, String pod) throws IOException {
        if (controllers == null) {
            return "no controller responds as the leader";
        }
        Member target = null;
        Member master = null;
        for (Member member : group.members) {
            target = member.pod.equals(pod) ? member : target;
            master = member.advertised.equals(controllers.master()) ? member : master;
        }
        if (target == null) {
            return checkController(controllers.leader, pod + ".");
        }
        if (master == target) {
            return "it is the master";
        }
        if (master == null || !isMaster(master.address)) {
            return "no master of " + group.name + " responds";
        }
        // An elected master has every message that its group has acknowledged.
        if (pod.equals(group.self.pod)) {
            boolean isMember =
                    store.marker().equals(controllers.record)
                            && controllers.listsSelfAs(store.brokerId());
            return isMember ? "" : checkOwnStore(master);
        }
        return controllers.lists(target)
                ? ""
                : "it has never joined the group of "
                        + master.pod
                        + ", so it can hold messages that this master lacks";
    }

    private String checkController(String leader, String hostPrefix) {
        if (leader.startsWith(hostPrefix)) {
            return "it is the leading controller";
        }
        boolean isController = false;
        int others = 0;
        Request request = new Request(RequestCode.CONTROLLER_GET_METADATA_INFO);
        for (String controller : group.controllers) {
            if (controller.startsWith(hostPrefix)) {
                isController = true;
            } else if (context.attempt(controller, request)
                    .fields
                    .get("controllerLeaderId")
                    .isPresent()) {
                others++;
            }
        }
        if (!isController) {
            return "it is neither a controller nor a broker of " + group.name;
        }
        return others > group.controllers.size() / 2 ? "" : "the other controllers have no quorum";
    }

    /** Two logs with the same record at the same offset also share the records before it. */
    private String checkOwnStore(Member master) throws IOException {
        CommitLogEnd end = store.end();
        if (end.isDamaged) {
            return "its log is damaged, so its messages are unknown";
        }
        if (end.offset == 0) {
            return "";
        }
        // At an offset within a record, a broker would take any four bytes for the size to send.
        Response response = context.attempt(master.address, end.queueEntryRequest());
        if (response.json().get("queueData").items().stream()
                .anyMatch(entry -> entry.get("physicOffset").number(-1) == end.position)) {
            response = context.attempt(master.address, end.recordRequest());
            if (Arrays.equals(end.header, Arrays.copyOf(response.body, end.header.length))) {
                return "";
            }
        }
        boolean lacksQueue = response.remark.endsWith(" is not exist!");
        return response.isSuccess() || lacksQueue
                ? "this store is ahead of the master "
                        + master.pod
                        + ", which lacks its newest message"
                : "its messages cannot be compared, because "
                        + master.pod
                        + " "
                        + response.problem();
    }

    private boolean isMaster(String address) {
        Request request = new Request(RequestCode.GET_BROKER_HA_STATUS);
        return context.attempt(address, request).json().get("master").isTrue();
    }
}
