package dev.rmq.agent.remoting;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

import java.util.Map;

/** The expected signatures come from {@code AclClientRPCHook} of RocketMQ 5.3.3. */
public class SignerTest {
    private static final String SECRET = "s3cret-密码";

    @Test
    public void signsFieldsInKeyOrderAndTheBody() throws Exception {
        Request request = new Request(RequestCode.UPDATE_BROKER_CONFIG, "brokerPermission=4 é");
        request.with("topic", "orders").with("queueId", 3).with("Zone", "区").with("AAA", "first");

        Map<String, String> fields = new Signer("admin", SECRET).signedFields(request);

        assertEquals("VeKEq/D5W8RvQPZQB2AjlpXVi7g=", fields.get("Signature"));
        assertEquals("admin", fields.get("AccessKey"));
        assertEquals("orders", fields.get("topic"));
    }

    @Test
    public void signingARequestAgainGivesTheSameSignature() throws Exception {
        Signer signer = new Signer("admin", SECRET);
        Request request = new Request(RequestCode.GET_BROKER_CLUSTER_INFO);

        assertEquals("BECPrE/ghNkyvx7QErAGSF7viwo=", signer.signedFields(request).get("Signature"));
        assertEquals("BECPrE/ghNkyvx7QErAGSF7viwo=", signer.signedFields(request).get("Signature"));
    }
}
