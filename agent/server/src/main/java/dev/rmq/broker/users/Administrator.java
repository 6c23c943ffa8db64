package dev.rmq.broker.users;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rmq.agent.DurableFiles;
import dev.rmq.agent.Pod;
import dev.rmq.agent.remoting.Client;
import dev.rmq.install.RequestHook;
import dev.rmq.install.Since;

import org.apache.rocketmq.auth.authentication.enums.UserStatus;
import org.apache.rocketmq.auth.authentication.enums.UserType;
import org.apache.rocketmq.auth.authentication.factory.AuthenticationFactory;
import org.apache.rocketmq.auth.authentication.model.User;
import org.apache.rocketmq.auth.authentication.provider.AuthenticationMetadataProvider;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.Arrays;
import java.util.List;

/**
 * Makes the administrator's Secret take precedence over an old store.
 *
 * <p>RocketMQ keeps the stored password of that user, and a previous administrator of another name.
 * In a rotation, the operator first creates the new one, and other servers still use the previous
 * one. To recognize that, a file lists the administrator, and then the store's super users.
 */
@Since("5.3.0")
final class Administrator implements RequestHook {
    private final AuthenticationMetadataProvider users;
    private final Path file;
    private final String name;

    private Administrator(BrokerController broker, String name) {
        users = AuthenticationFactory.getMetadataProvider(broker.getAuthConfig());
        file = Paths.get(broker.getMessageStoreConfig().getStorePathRootDir(), "rmq-super-users");
        this.name = name;
    }

    /** Runs before the broker listens. */
    static void install(BrokerController broker) throws IOException {
        List<String> account = Client.account();
        if (account.isEmpty()) {
            return;
        }
        Administrator administrator = new Administrator(broker, account.get(0));
        administrator.replacePrevious(account.get(1));
        broker.registerServerRPCHook(administrator);
    }

    private void replacePrevious(String password) throws IOException {
        User user = User.of(name, password, UserType.SUPER);
        user.setUserStatus(UserStatus.ENABLE);
        users.updateUser(user).join();

        List<String> known = Arrays.asList(DurableFiles.readText(file).split("\n"));
        if (!known.contains(name) && !known.get(0).isEmpty()) {
            users.deleteUser(known.get(0)).join();
            Pod.AGENT.log("deleted the previous administrator " + known.get(0));
        }
        record();
    }

    private synchronized void record() throws IOException {
        StringBuilder text = new StringBuilder(name);
        for (User user : users.listUser(null).join()) {
            if (user.getUserType() == UserType.SUPER) {
                text.append('\n').append(user.getUsername());
            }
        }
        DurableFiles.write(file, text.toString());
    }

    @Override
    public void doAfterResponse(String address, RemotingCommand request, RemotingCommand response) {
        int code = request.getCode();
        boolean isChange =
                code == RequestCode.AUTH_CREATE_USER || code == RequestCode.AUTH_UPDATE_USER;
        if (isChange && new String(request.getBody(), UTF_8).matches("(?is).*super.*")) {
            try {
                record();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
