package dev.rmq.agent.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.rmq.agent.json.Json;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** Tests how declared ACL users are read, and compared with stored ones. */
public class RuleChangesTest {
    private static final String[] RESOURCES = {"Topic:*", "Topic:pay*", "Topic:pay", "Topic:a"};
    private static final String[] ACTIONS = {"Pub", "Sub", "Pub,Sub"};
    private static final List<String> OFFICE = Collections.singletonList("192.0.2.0/24");

    @TempDir Path folder;

    private DeclaredUsers declare(String text) throws IOException {
        Path directory = folder;
        Path file = Files.write(directory.resolve("users"), text.getBytes(StandardCharsets.UTF_8));
        return new DeclaredUsers(file, directory);
    }

    private List<AclRule> randomRules(Random random) throws IOException {
        StringBuilder line = new StringBuilder("sync prune\nuser a a");
        for (String resource : RESOURCES) {
            if (random.nextBoolean()) {
                line.append(' ').append(resource).append('=').append(ACTIONS[random.nextInt(3)]);
            }
        }
        return declare(line.toString()).rules.get("a");
    }

    private static int indexOf(List<AclRule> rules, AclRule rule) {
        for (int index = 0; index < rules.size(); index++) {
            if (rules.get(index).key().equals(rule.key())) {
                return index;
            }
        }
        return -1;
    }

    /** Like a broker, changes the first entry for a resource. */
    private static void update(List<AclRule> stored, List<AclRule> rules) {
        for (AclRule rule : AclRule.parse(Json.parse(AclRule.toJson("User:a", rules)))) {
            int index = indexOf(stored, rule);
            if (index < 0) {
                stored.add(rule);
            } else {
                stored.set(index, rule);
            }
        }
    }

    private static boolean grants(List<AclRule> rules, String resource, String action) {
        return rules.stream()
                .filter(rule -> !rule.isDeny && rule.resource.equals(resource))
                .anyMatch(rule -> rule.actions.contains(action));
    }

    @Test
    public void theDenialOfTestTopicsComesAndGoesWithItsPrefix() throws IOException {
        String user = "sync managed\nuser a a";
        List<AclRule> plain = declare(user).rules.get("a");
        for (String kind : new String[] {"Topic:", "Topic:%DLQ%", "Group:"}) {
            List<AclRule> denied = declare(user + " " + kind + "rmq-sample-*=Deny").rules.get("a");
            List<AclRule> stored = new ArrayList<>(plain);
            update(stored, new RuleChanges(denied, stored).updates);
            AclRule added = stored.get(plain.size());
            assertTrue(added.isDeny);
            assertEquals(
                    "Custom " + kind + "rmq-sample-* [Pub, Sub]",
                    added.key() + " " + added.actions);
            assertEquals(
                    Collections.singletonList(added), new RuleChanges(plain, stored).deletions);
        }
    }

    @Test
    public void oneRoundGrantsOnlyTheDeclaredRulesAndKeepsRestrictions() throws IOException {
        for (int seed = 0; seed < 1000; seed++) {
            Random random = new Random(seed);
            List<AclRule> stored = randomRules(random);
            for (AclRule duplicate : randomRules(random)) {
                if (duplicate.policy.equals(AclRule.CUSTOM) && random.nextBoolean()) {
                    stored.add(duplicate);
                }
            }
            AclRule byHand =
                    new AclRule(
                            AclRule.CUSTOM,
                            RESOURCES[1 + random.nextInt(3)],
                            Arrays.asList(ACTIONS[random.nextInt(3)].split(",")),
                            seed % 3 == 0,
                            seed % 3 == 1 ? OFFICE : Collections.emptyList());
            update(stored, Collections.singletonList(byHand));
            List<AclRule> declared = randomRules(random);

            RuleChanges changes = new RuleChanges(declared, new ArrayList<>(stored));
            changes.deletions.forEach(rule -> stored.remove(indexOf(stored, rule)));
            update(stored, changes.updates);

            String context = "seed " + seed;
            for (String resource : RESOURCES) {
                boolean isDenied = byHand.isDeny && resource.equals(byHand.resource);
                for (String action : new String[] {"Pub", "Sub"}) {
                    boolean expected = grants(declared, resource, action) && !isDenied;
                    assertEquals(expected, grants(stored, resource, action), context);
                }
            }
            boolean isRestriction = byHand.isDeny || !byHand.sourceIps.isEmpty();
            assertEquals(isRestriction ? 1 : 0, changes.kept.size(), context);
            if (isRestriction) {
                AclRule kept = stored.get(indexOf(stored, byHand));
                assertEquals(byHand.sourceIps, kept.sourceIps, context);
                assertTrue(!byHand.isDeny || kept.isSameAs(byHand), context);
            }
            RuleChanges again = new RuleChanges(declared, stored);
            assertTrue(again.deletions.isEmpty() && again.updates.isEmpty(), context);
        }
    }

    @Test
    public void anInvalidSecretAffectsOnlyItsUserAndIsNotQuoted() throws IOException {
        Path secret = Files.createDirectory(folder.resolve("s")).resolve("password");
        String users = "sync update\nuser a s\nuser b missing\n";
        for (String invalid : new String[] {"", "hunter\t2", "hunter\r\n", "hunteré"}) {
            Files.write(secret, invalid.getBytes(StandardCharsets.UTF_8));
            DeclaredUsers declared = declare(users);
            assertEquals(Collections.emptyMap(), declared.passwords);
            assertEquals(2, declared.problems.size());
            assertFalse(declared.problems.toString().contains("hunter"));
        }
        Files.write(secret, "hunter2\n".getBytes(StandardCharsets.UTF_8));
        assertEquals(Collections.singletonMap("a", "hunter2"), declare(users).passwords);
    }

    @Test
    public void aDamagedFileIsNeverAnEmptyListOfUsers() {
        for (String text : new String[] {"", "user a a", "sync prune\nuser", "sync prune\na b c"}) {
            assertThrows(Failure.class, () -> declare(text));
        }
    }
}
