package dev.rmq.agent.remoting;

import java.util.SortedMap;
import java.util.TreeMap;

/** A request of RocketMQ's remoting protocol. */
public final class Request {
    public final int code;
    public final SortedMap<String, String> fields = new TreeMap<>();
    public final String body;

    /** Whether the recipient checks ACL signatures. */
    boolean isSigned;

    /** Creates a request without a body. */
    public Request(int code) {
        this(code, "");
    }

    /** Creates a request with a body. */
    public Request(int code, String body) {
        this.code = code;
        this.body = body;
        isSigned = RequestCode.needsSignature(code);
    }

    /** Marks a name server's request as one for a proxy, which checks its signature. */
    public Request forProxy() {
        isSigned = true;
        return this;
    }

    /** Omits the signature, so that a broker which enforces ACL rejects the request. */
    public Request unsigned() {
        isSigned = false;
        return this;
    }

    /** Sets a header field and returns this request. */
    public Request with(String field, Object value) {
        fields.put(field, value.toString());
        return this;
    }
}
