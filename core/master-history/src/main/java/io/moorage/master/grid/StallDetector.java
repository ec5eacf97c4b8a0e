package io.moorage.master.grid;

/** Decides when a standby's copy has been behind the leader, without any progress, for too many checks. */
final class StallDetector {
    /** About 45 seconds. The limit doubles after each stall, so that a slow transfer eventually completes. */
    static final long CHECKS_MIN = 180;

    private long limit = CHECKS_MIN;
    private long checks;
    private long lastTurn;

    /** Records a check of a copy at that turn. Returns true once for each stall. */
    boolean stalled(boolean behind, long turn) {
        if (!behind) {
            limit = CHECKS_MIN;
        }
        checks = behind && turn == lastTurn ? checks + 1 : 0;
        lastTurn = turn;
        if (checks < limit) {
            return false;
        }
        checks = 0;
        limit *= 2;
        return true;
    }
}
