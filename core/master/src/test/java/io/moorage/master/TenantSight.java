package io.moorage.master;

import io.moorage.api.FrameworkInfo;
import io.moorage.api.Role;
import io.moorage.engine.state.Sight;

/** The view of a token that is confined to one role. */
public record TenantSight(Role own) implements Sight {
    @Override
    public boolean framework(FrameworkInfo info) {
        return info.roles().stream().allMatch(this::role);
    }

    @Override
    public boolean tasks(FrameworkInfo of) {
        return framework(of);
    }

    @Override
    public boolean role(Role role) {
        return role.within(own);
    }

    @Override
    public boolean owns(Role role) {
        return role(role);
    }

    @Override
    public boolean quota(Role role) {
        return role(role);
    }

    @Override
    public boolean maintenance() {
        return false;
    }

    @Override
    public boolean flags() {
        return false;
    }
}
