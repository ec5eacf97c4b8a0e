// Preloaded into User-Mode Linux or QEMU, this slows the guest's time by SLOWDOWN, so that its CPU seems that much faster.
// The time of day is right at EPOCH, in seconds, so all guests agree on it. The compiler's options define both.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <stdint.h>
#include <sys/time.h>
#include <time.h>

static constexpr int64_t SECOND = 1'000'000'000;

static typeof(clock_gettime) *real_clock_gettime;
static typeof(timer_settime) *real_timer_settime;

// User-Mode Linux reads the clock in signal handlers, where it cannot look up a symbol.
[[gnu::constructor]] static void find_real_functions() {
  real_clock_gettime = dlsym(RTLD_NEXT, "clock_gettime");
  real_timer_settime = dlsym(RTLD_NEXT, "timer_settime");
}

static int64_t nanos(struct timespec time) { return time.tv_sec * SECOND + time.tv_nsec; }

static struct timespec of_nanos(int64_t nanos) { return (struct timespec){.tv_sec = nanos / SECOND, .tv_nsec = nanos % SECOND}; }

int clock_gettime(clockid_t clock, struct timespec *time) {
  if (!real_clock_gettime) {
    find_real_functions();
  }
  int result = real_clock_gettime(clock, time);
  int64_t start = clock == CLOCK_REALTIME ? EPOCH * SECOND : 0;
  *time = of_nanos(start + (nanos(*time) - start) / SLOWDOWN);
  return result;
}

// The source of QEMU's real-time clock.
int gettimeofday(struct timeval *restrict time, void *restrict) {
  struct timespec now;
  clock_gettime(CLOCK_REALTIME, &now);
  TIMESPEC_TO_TIMEVAL(time, &now);
  return 0;
}

// User-Mode Linux sets only relative times.
int timer_settime(timer_t timer, int flags, const struct itimerspec *value, struct itimerspec *old) {
  struct itimerspec slow = {.it_interval = of_nanos(nanos(value->it_interval) * SLOWDOWN),
                            .it_value = of_nanos(nanos(value->it_value) * SLOWDOWN)};
  return real_timer_settime(timer, flags, &slow, old);
}
