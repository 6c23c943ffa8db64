package dev.rmq.broker.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.netty.channel.ChannelHandlerContext;

import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.store.timer.TimerCheckpoint;
import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;

public final class ReplicatedTimersTest implements NettyRequestProcessor {
    private final TimerCheckpoint checkpoint = new TimerCheckpoint();
    private boolean isReplicated = true;
    private final ReplicatedTimers timers =
            new ReplicatedTimers(this, this::deliverWhileWaiting, checkpoint, () -> {});

    private boolean deliverWhileWaiting() {
        checkpoint.setLastReadTimeMs(checkpoint.getLastReadTimeMs() + 1);
        return isReplicated;
    }

    @Override
    public RemotingCommand processRequest(ChannelHandlerContext context, RemotingCommand request) {
        RemotingCommand response =
                RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null);
        response.setBody(TimerCheckpoint.encode(checkpoint).array());
        return response;
    }

    @Override
    public boolean rejectRequest() {
        return false;
    }

    @Test
    public void progressExcludesMessagesThatBecomeDueDuringTheWait() throws Exception {
        checkpoint.setLastReadTimeMs(7);
        ByteBuffer published = ByteBuffer.wrap(timers.processRequest(null, null).getBody());
        assertEquals(7, TimerCheckpoint.decode(published).getLastReadTimeMs());
    }

    @Test
    public void unreplicatedProgressIsWithheldAndEndsWithTheDemotion() throws Exception {
        timers.onElected();
        checkpoint.setLastReadTimeMs(7);
        timers.processRequest(null, null);
        isReplicated = false;
        assertNotEquals(ResponseCode.SUCCESS, timers.processRequest(null, null).getCode());
        timers.onDemoted();
        assertEquals(7, checkpoint.getLastReadTimeMs());

        // A replica keeps what it has copied from its master.
        checkpoint.setLastReadTimeMs(20);
        timers.onDemoted();
        assertEquals(20, checkpoint.getLastReadTimeMs());
    }
}
