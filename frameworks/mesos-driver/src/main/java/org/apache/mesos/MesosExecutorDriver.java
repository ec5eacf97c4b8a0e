package org.apache.mesos;

import io.moorage.driver.HttpExecutorDriver;

/** Replaces the native executor driver of libmesos with one that uses the v1 executor API. */
public class MesosExecutorDriver extends HttpExecutorDriver {
    public MesosExecutorDriver(Executor executor) {
        super(executor, System.getenv());
    }
}
