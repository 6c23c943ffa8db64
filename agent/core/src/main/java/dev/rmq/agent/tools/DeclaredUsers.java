package dev.rmq.agent.tools;

import static java.util.Locale.ROOT;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The ACL users in the values, with the passwords in their Secrets.
 *
 * <p>The file starts with {@code sync MODE}. Every other line is {@code keep NAME}, or {@code user
 * NAME SECRET RESOURCE=ACTION,ACTION ...}, where {@code Deny} can replace the actions.
 */
final class DeclaredUsers {
    private static final Pattern PASSWORD = Pattern.compile("[ -~]+");

    /** The value of {@code acl.sync}. */
    enum Mode {
        UPDATE,
        MANAGED,
        PRUNE
    }

    final Mode mode;
    final Map<String, List<AclRule>> rules = new TreeMap<>();

    /** A user is absent if its Secret is missing or invalid. */
    final Map<String, String> passwords = new TreeMap<>();

    /** The users that stay as they are. */
    final List<String> kept = new ArrayList<>();

    final List<String> problems = new ArrayList<>();
    private final List<String> lines;

    /** Reads the file of users. {@code secrets} has a file {@code SECRET/password} for each. */
    DeclaredUsers(Path file, Path secrets) {
        try {
            lines = Files.readAllLines(file);
        } catch (IOException e) {
            throw new Failure("Cannot read " + file + ", so no user is changed.");
        }
        mode =
                Arrays.stream(Mode.values())
                        .filter(it -> lines.indexOf("sync " + it.name().toLowerCase(ROOT)) == 0)
                        .findAny()
                        .orElseThrow(() -> malformed(file));
        for (String line : lines.subList(1, lines.size())) {
            List<String> words = Arrays.asList(line.split(" "));
            if (line.startsWith("keep ")) {
                kept.add(line.substring("keep ".length()));
                continue;
            }
            if (words.size() < 3 || !words.get(0).equals("user")) {
                throw malformed(file);
            }
            rules.put(words.get(1), parseRules(file, words.subList(3, words.size())));
            readPassword(words.get(1), words.get(2), secrets);
        }
    }

    private static Failure malformed(Path file) {
        return new Failure(file + " is malformed, so no user is changed. Render it again.");
    }

    /** Returns the same entries that a broker creates from {@code users.yml}. */
    private static List<AclRule> parseRules(Path file, List<String> words) {
        Map<String, AclRule> rules = new TreeMap<>();
        for (String all : new String[] {"Topic:*", "Group:*"}) {
            rules.put(AclRule.denyAll(all).key(), AclRule.denyAll(all));
        }
        for (String word : words) {
            String[] parts = word.split("=");
            if (parts.length != 2) {
                throw malformed(file);
            }
            boolean isDefault = parts[0].endsWith(":*") && !parts[1].equals("List");
            String policy = isDefault ? AclRule.DEFAULT : AclRule.CUSTOM;
            AclRule rule = new AclRule(policy, parts[0], false, parts[1].split(","));
            if (parts[1].equals(AclRule.DENY)) {
                rule = AclRule.denyMessages(parts[0]);
            }
            rules.put(rule.key(), rule);
        }
        return new ArrayList<>(rules.values());
    }

    private void readPassword(String user, String secret, Path secrets) {
        String problem = "User " + user + " gets no password: Secret " + secret;
        try {
            String password = readSecret(secrets.resolve(secret).resolve("password"));
            if (PASSWORD.matcher(password).matches()) {
                passwords.put(user, password);
            } else {
                problems.add(problem + " needs a password of printable ASCII characters.");
            }
        } catch (IOException e) {
            problems.add(problem + " does not exist, or has no key `password`.");
        }
    }

    /** The init container also ignores the line ends that {@code echo} or an editor adds. */
    static String readSecret(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1)
                .replaceFirst("\n+\\z", "");
    }

    boolean isSameAs(DeclaredUsers other) {
        return other != null && lines.equals(other.lines) && passwords.equals(other.passwords);
    }
}
