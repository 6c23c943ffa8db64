package dev.rmq.install;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The oldest RocketMQ on which a class runs. On an older one, {@link Linkage} ignores the class, a
 * repair is left out, and any other caller must check the {@link Version} itself.
 */
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface Since {
    /** Such as 5.1.0. */
    String value();
}
