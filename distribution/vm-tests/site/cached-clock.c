// User-Mode Linux makes a slow system call for every reading of the clock, which keeps an idle JVM busy. With this library
// preloaded, a process repeats its last reading for about a millisecond of the guest's time.
#define _GNU_SOURCE
#include <stdatomic.h>
#include <stdint.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>
#include <x86intrin.h>

static constexpr uint64_t CYCLES_MAX = 3'000'000 * SLOWDOWN;
static constexpr int64_t SECOND = 1'000'000'000;

static struct {
  _Atomic uint64_t cycles;
  _Atomic int64_t nanos;
} readings[CLOCK_MONOTONIC + 1];

int clock_gettime(clockid_t clock, struct timespec *time) {
  if (clock != CLOCK_REALTIME && clock != CLOCK_MONOTONIC) {
    return (int)syscall(SYS_clock_gettime, clock, time);
  }
  auto last = &readings[clock];
  uint64_t cycles = __rdtsc();
  if (cycles - last->cycles > CYCLES_MAX) {
    syscall(SYS_clock_gettime, clock, time);
    int64_t now = time->tv_sec * SECOND + time->tv_nsec;
    // Another thread may have stored a later reading, and only the real time may go back.
    int64_t stored = last->nanos;
    while ((now > stored || clock == CLOCK_REALTIME) && !atomic_compare_exchange_weak(&last->nanos, &stored, now)) {
    }
    last->cycles = cycles;
  }
  int64_t nanos = last->nanos;
  *time = (struct timespec){.tv_sec = nanos / SECOND, .tv_nsec = nanos % SECOND};
  return 0;
}
