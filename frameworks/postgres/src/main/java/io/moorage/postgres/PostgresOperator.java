package io.moorage.postgres;

import io.moorage.workload.child.ChildInstance;
import io.moorage.workload.kind.Action;
import io.moorage.workload.operator.Context;
import io.moorage.workload.operator.Operator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.pf4j.Extension;

/** The operator of databases. Patroni elects the primary; this publishes the result, and orders planned changes. */
@Extension
public final class PostgresOperator extends Operator<Postgres, Status> {
    static final String KIND = "postgres";

    public PostgresOperator() {
        super(KIND, Postgres.class, Status.FIRST);
    }

    @Override
    protected List<Action> actions() {
        return Stream.of(Credentials.ACTIONS, Backups.ACTIONS).flatMap(List::stream).toList();
    }

    @Override
    protected Status reconcile(Postgres postgres, Status status, Context context) {
        context.child("service", context.id() + "/member", MemberService.of(postgres, context));
        Optional<ChildInstance> primary = Optional.empty();
        return new Status(
                status.members(),
                Credentials.advance(context, status.credentials(), primary, postgres.instances()),
                Backups.advance(postgres, context, status.backups(), primary));
    }
}
