package io.moorage.endtoend;

import java.util.List;
import java.util.regex.Pattern;

/** The team's work, done on its laptop with its confined token. The definitions are in the resources' {@code year}. */
final class YearTeam {
    static final int IMAGE_MB = 50;

    private final YearSite site;
    private int version;

    YearTeam(YearSite site) {
        this.site = site;
    }

    void start() {
        site.laptop.output("""
        cp -r $FILES/code $FILES/client.yaml .
        cp ../authority.pem code/
        echo https://%s >code/master
        env | grep -E '^(%s)=' | grep -v _SHARED | xargs >code/clock.env
        printf hunter2 | moor secret set password --role shop
        moor run --timeout 200 client.yaml
        moor run --timeout 200 $FILES/chatty.yaml
        """.formatted(
                        MultiHostCluster.endpoint(site.masters.getLast()),
                        String.join("|", site.clock.environment().keySet())));
        deployNewImage();
    }

    /** Returns the image's tag, once every ingress serves it with a valid certificate. */
    String deployNewImage() {
        var tag = "release-" + ++version;
        site.outside.output("bash $FILES/push-image.sh %s %s %d".formatted(YearSite.REGISTRY, tag, IMAGE_MB));
        site.laptop.output("sed s,IMAGE,%s/web:%s, $FILES/web.yaml >web.yaml; moor run --timeout 200 web.yaml"
                .formatted(YearSite.REGISTRY, tag));
        awaitRoute();
        return tag;
    }

    void awaitRoute() {
        for (var ingress : site.ingresses) {
            site.laptop.await(
                    "curl -sS -m 10 --cacert %s --connect-to ::%s: https://shop.test"
                            .formatted(site.pebble().roots(), ingress.address()),
                    "release-" + version);
        }
    }

    /** Searches the logs of the task that uses its token. */
    List<String> clientLog(String pattern) {
        return Pattern.compile(pattern)
                .matcher(site.laptop.output("moor logs shop/client --grep '%s'".formatted(pattern)))
                .results()
                .map(match -> match.group())
                .toList();
    }

    void awaitWorkingTaskToken() {
        int before = clientLog("response 200").size();
        Outages.AWAIT_LONG.until(
                "the task's token is accepted", () -> clientLog("response 200").size() > before);
    }

    /** Returns the containers that run, according to Docker. */
    List<String> containers() {
        return site.agents.stream()
                .flatMap(agent -> agent.output("docker ps -q").lines())
                .toList();
    }
}
