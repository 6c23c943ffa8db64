package dev.rmq.agent.remoting;

import dev.rmq.agent.remoting.Response.Outcome;

/** Whether a broker has ACL users. It has them with {@code acl.enforce: false} too. */
public enum AclState {
    OPEN,
    HAS_ACL,
    NOT_RUNNING,
    UNKNOWN;

    /** The config key that names the store of the users. */
    public static final String USERS_KEY = "authenticationMetadataProvider";

    /** The remark with which a blocked broker of an open cluster rejects an unsigned request. */
    public static final String BLOCKED =
            "This broker only replicates, because its values enforce ACL on an open cluster";

    private static final int NO_PERMISSION = 16;
    private static final int TIMEOUT_MS = 3000;

    /** Asks brokers until one of them responds. */
    public static AclState ofFirst(Transport transport, String... addresses) {
        for (String address : addresses) {
            AclState state = of(transport, address);
            if (state == OPEN || state == HAS_ACL) {
                return state;
            }
        }
        return UNKNOWN;
    }

    /** Asks a broker. This needs no credentials. */
    public static AclState of(Transport transport, String address) {
        Request request = new Request(RequestCode.GET_BROKER_CONFIG).unsigned();
        Response config = transport.call(address, request, TIMEOUT_MS);
        if (config.isSuccess()) {
            String provider = config.property(USERS_KEY);
            return provider == null || provider.isEmpty() ? OPEN : HAS_ACL;
        }
        if (config.code == NO_PERMISSION) {
            return HAS_ACL;
        }
        if (config.remark.equals(BLOCKED)) {
            return OPEN;
        }
        boolean isAbsent =
                config.outcome == Outcome.REFUSED || config.outcome == Outcome.UNRESOLVED;
        return isAbsent ? NOT_RUNNING : UNKNOWN;
    }
}
