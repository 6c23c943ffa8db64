package dev.rmq.install;

import java.util.function.Predicate;

/**
 * A row of {@link Repairs}. Its class has a static method {@code install}, unless RocketMQ loads
 * it. The row names the class as text, because a class that does not fit may not even load.
 */
final class Repair {
    final Stage stage;
    final String className;
    final String name;

    /** True if it protects against loss or unauthorized access. */
    final boolean isRequired;

    String purpose;
    Predicate<Setup> condition = setup -> true;

    private Repair(Stage stage, String path, boolean isRequired) {
        this.stage = stage;
        this.isRequired = isRequired;
        className = "dev.rmq." + path;
        name = path.substring(path.lastIndexOf('.') + 1);
    }

    static Repair required(Stage stage, String path) {
        return new Repair(stage, path, true);
    }

    static Repair optional(Stage stage, String path) {
        return new Repair(stage, path, false);
    }

    Repair which(String does) {
        purpose = does;
        return this;
    }

    Repair when(Predicate<Setup> applies) {
        condition = applies;
        return this;
    }
}
