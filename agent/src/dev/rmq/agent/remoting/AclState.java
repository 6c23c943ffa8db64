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

    private static final int NO_PERMISSION = 16;
    private static final int TIMEOUT_MS = 3000;

    /** Asks a broker. This needs no credentials. */
    public static AclState of(Transport transport, String address) {
        Request request = new Request(RequestCode.GET_BROKER_CONFIG);
        request.isSigned = false;
        Response config = transport.call(address, request, TIMEOUT_MS);
        if (config.isSuccess()) {
            String provider = config.property(USERS_KEY);
            return provider == null || provider.isEmpty() ? OPEN : HAS_ACL;
        }
        if (config.code == NO_PERMISSION) {
            return HAS_ACL;
        }
        boolean isAbsent =
                config.outcome == Outcome.REFUSED || config.outcome == Outcome.UNRESOLVED;
        return isAbsent ? NOT_RUNNING : UNKNOWN;
    }
}
