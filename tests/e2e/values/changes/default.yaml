# Three brokers and three controllers.
mode: controller
