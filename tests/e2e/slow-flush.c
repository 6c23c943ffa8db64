// Preloaded into brokers by the benchmark `flush-cost`: while the store has a marker, each flush takes 2 ms longer.

#include <sys/syscall.h>
#include <unistd.h>

static void delay(void) {
    if (access("/home/rocketmq/store/slow-flush", F_OK) == 0) {
        usleep(2000);
    }
}

int msync(void *address, size_t length, int flags) {
    delay();
    return syscall(SYS_msync, address, length, flags);
}

int fsync(int file) {
    delay();
    return syscall(SYS_fsync, file);
}

int fdatasync(int file) {
    delay();
    return syscall(SYS_fdatasync, file);
}
