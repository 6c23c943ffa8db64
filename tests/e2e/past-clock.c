// Preloaded into servers by the scenario `retention-restored`: their wall clock is 30 days behind.

#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

static const time_t BEHIND_SECONDS = 30 * 24 * 3600;

int clock_gettime(clockid_t clock, struct timespec *now) {
    int result = syscall(SYS_clock_gettime, clock, now);
    if (result == 0 && clock == CLOCK_REALTIME) {
        now->tv_sec -= BEHIND_SECONDS;
    }
    return result;
}

int gettimeofday(struct timeval *now, void *zone) {
    int result = syscall(SYS_gettimeofday, now, zone);
    now->tv_sec -= BEHIND_SECONDS;
    return result;
}
