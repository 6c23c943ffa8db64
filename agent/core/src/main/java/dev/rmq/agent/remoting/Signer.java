package dev.rmq.agent.remoting;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Signs requests for RocketMQ's ACL. */
public final class Signer {
    private static final String ALGORITHM = "HmacSHA1";

    private final String accessKey;
    private final Mac mac;

    /** Creates a signer for one ACL user. */
    public Signer(String accessKey, String secretKey) throws GeneralSecurityException {
        this.accessKey = accessKey;
        mac = Mac.getInstance(ALGORITHM);
        mac.init(new SecretKeySpec(secretKey.getBytes(UTF_8), ALGORITHM));
    }

    SortedMap<String, String> signedFields(Request request) {
        return signedFields(request.fields, request.body.getBytes(UTF_8));
    }

    /** Returns the fields with the user's name and signature. */
    public SortedMap<String, String> signedFields(Map<String, String> unsigned, byte[] body) {
        SortedMap<String, String> fields = new TreeMap<>(unsigned);
        fields.put("AccessKey", accessKey);
        fields.put("Signature", sign(fields, body));
        return fields;
    }

    /** Returns true if this user has signed a request. {@code body} may be null. */
    public boolean verifies(Map<String, String> signedFields, byte[] body) {
        SortedMap<String, String> fields = new TreeMap<>(signedFields);
        byte[] signature = String.valueOf(fields.remove("Signature")).getBytes(UTF_8);
        return accessKey.equals(fields.get("AccessKey"))
                && MessageDigest.isEqual(sign(fields, body).getBytes(UTF_8), signature);
    }

    /** Signs the values of the fields, in key order, and the body. */
    private synchronized String sign(SortedMap<String, String> fields, byte[] body) {
        mac.update(String.join("", fields.values()).getBytes(UTF_8));
        return Base64.getEncoder().encodeToString(mac.doFinal(body));
    }
}
