package dev.rmq.broker.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.rmq.agent.ha.Electable;

import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.body.SyncStateSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Replica 2 joins master 1 at offset 100. The simulation tests how these steps interact. */
public class ElectableTest {
    private final Electable electable = new Electable();

    private static Set<Long> ids(long... ids) {
        return LongStream.of(ids).boxed().collect(Collectors.toSet());
    }

    private static RemotingCommand proposal(int epoch, long... ids) {
        RemotingCommand request =
                RemotingCommand.createRequestCommand(
                        RequestCode.CONTROLLER_ALTER_SYNC_STATE_SET, null);
        request.setBody(new SyncStateSet(ids(ids), epoch).encode());
        return request;
    }

    private Set<Long> afterRejection(int code, int epoch, Set<Long> connected, int minimum) {
        new ProposalCheck(electable, () -> connected, minimum)
                .doAfterResponse(
                        "", proposal(epoch, 1, 2), RemotingCommand.createResponseCommand(code, ""));
        return electable.brokers();
    }

    @BeforeEach
    public void join() {
        electable.confirm(ids(1), 7);
        electable.join(ids(1, 2), () -> 100);
    }

    @Test
    public void onlyLaterMessagesWaitForAJoiningReplica() {
        assertTrue(electable.isSafe(100, ids(1), 1));
        assertFalse(electable.isSafe(101, ids(1), 1));
    }

    @Test
    public void replicaIsProposedOnceItHasTheEarlierMessages() {
        assertFalse(electable.advance(2L, 99));
        assertEquals(ids(1), electable.expand(ids(1, 2), 1));
        assertTrue(electable.advance(2L, 100));
        assertEquals(ids(1, 2), electable.expand(ids(1, 2), 1));
    }

    @Test
    public void replicaThatLeavesBeforeItsProposalBlocksNothing() {
        assertEquals(ids(1), electable.expand(ids(1), 1));
        assertTrue(electable.isSafe(101, ids(1), 1));
    }

    @Test
    public void outdatedProposalIsNotSent() {
        ProposalCheck check = new ProposalCheck(electable, () -> ids(1, 2), 1);
        electable.advance(2L, 100);
        check.doBeforeRequest("", proposal(7, 1, 2));
        // RocketMQ stores a new epoch before it reports the new set.
        assertThrows(
                IllegalStateException.class, () -> check.doBeforeRequest("", proposal(8, 1, 2)));
        electable.confirm(ids(1, 3), 8);
        assertThrows(
                IllegalStateException.class, () -> check.doBeforeRequest("", proposal(8, 1, 2)));
    }

    @Test
    public void onlyAMasterThatMayWorkAloneGivesUpADeadProposedReplica() {
        int dead = ResponseCode.CONTROLLER_BROKER_NOT_ALIVE;
        electable.advance(2L, 100);
        assertEquals(ids(1, 2), electable.expand(ids(1), 1));
        assertEquals(ids(1, 2), afterRejection(ResponseCode.CONTROLLER_NOT_LEADER, 7, ids(1), 1));
        assertEquals(ids(1, 2), afterRejection(dead, 6, ids(1), 1));
        assertEquals(ids(1, 2), afterRejection(dead, 7, ids(1, 2), 1));
        assertEquals(ids(1, 2), afterRejection(dead, 7, ids(1), 2));
        assertEquals(ids(1), afterRejection(dead, 7, ids(1), 1));
    }
}
