package dev.rmq.store;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotEquals;

import io.netty.channel.ChannelHandlerContext;

import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.junit.Test;

public class ReplicatedProgressTest implements NettyRequestProcessor {
    private int delivered = 7;

    @Override
    public RemotingCommand processRequest(ChannelHandlerContext context, RemotingCommand request) {
        return RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, "" + delivered);
    }

    @Override
    public boolean rejectRequest() {
        return false;
    }

    @Test
    public void progressExcludesMessagesThatBecomeDueDuringTheWait() throws Exception {
        ReplicatedProgress progress = new ReplicatedProgress(this, () -> ++delivered > 0);
        assertEquals("7", progress.processRequest(null, null).getRemark());
    }

    @Test
    public void unreplicatedProgressIsWithheld() throws Exception {
        ReplicatedProgress progress = new ReplicatedProgress(this, () -> false);
        assertNotEquals(ResponseCode.SUCCESS, progress.processRequest(null, null).getCode());
    }
}
