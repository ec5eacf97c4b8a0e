package io.moorage.plugin.ec2;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.moorage.api.machine.MachineRequest;
import io.moorage.api.machine.ProviderContext;
import io.moorage.api.machine.ProviderException;
import io.moorage.api.machine.StartupScript;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import software.amazon.awssdk.services.ec2.model.DescribeInstancesRequest;
import software.amazon.awssdk.services.ec2.model.DescribeSpotInstanceRequestsRequest;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.InstanceInterruptionBehavior;
import software.amazon.awssdk.services.ec2.model.LaunchTemplateSpecification;
import software.amazon.awssdk.services.ec2.model.MarketType;
import software.amazon.awssdk.services.ec2.model.ResourceType;
import software.amazon.awssdk.services.ec2.model.RunInstancesRequest;
import software.amazon.awssdk.services.ec2.model.SpotInstanceType;
import software.amazon.awssdk.services.ec2.model.TagSpecification;

/** Builds EC2's requests. */
final class Requests {
    /** EC2's limit, before Base64. */
    static final int USER_DATA_BYTES_MAX = 16 * 1024;

    private static final String NO_ROOM_TO_INSTALL =
            "echo 'Cannot install Moorage: the bootScript leaves no room for that in the user data.' >&2";

    /** EC2's limit for one request. */
    static final int FILTER_VALUES_MAX = 200;

    private static final int PAGE_SIZE = 1000;
    private static final Pattern TEMPLATE_ID = Pattern.compile("lt-[0-9a-f]{17}");

    private Requests() {}

    /** Returns equal requests for equal arguments, because EC2 rejects a client token whose parameters have changed. */
    static RunInstancesRequest run(ProviderContext context, MachineRequest machine) throws ProviderException {
        var settings = new LaunchSettings(context.settings(), machine.type());
        var request = RunInstancesRequest.builder()
                .minCount(1)
                .maxCount(1)
                .clientToken(clientToken(context.cluster(), machine.id()))
                .launchTemplate(template(settings))
                .userData(userData(settings, machine))
                .tagSpecifications(TagSpecification.builder()
                        .resourceType(ResourceType.INSTANCE)
                        .tags(Tags.of(context, Optional.of(machine.id())).all())
                        .build());
        settings.get(LaunchSettings.INSTANCE_TYPE).ifPresent(request::instanceType);
        settings.get(LaunchSettings.SUBNET).ifPresent(request::subnetId);
        if (machine.type().interruptible()) {
            // A persistent request would start another instance after this one was terminated.
            request.instanceMarketOptions(market -> market.marketType(MarketType.SPOT)
                    .spotOptions(spot -> spot.spotInstanceType(SpotInstanceType.ONE_TIME)
                            .instanceInterruptionBehavior(InstanceInterruptionBehavior.TERMINATE)));
        }
        return request.build();
    }

    static DescribeInstancesRequest describe(Tags tags) {
        return DescribeInstancesRequest.builder()
                .filters(tags.all().stream()
                        .map(tag -> filter("tag:" + tag.key(), List.of(tag.value())))
                        .toList())
                .maxResults(PAGE_SIZE)
                .build();
    }

    /** Uses a filter, because a list of request IDs fails as a whole while one of them is not visible yet. */
    static List<DescribeSpotInstanceRequestsRequest> describeSpot(List<String> instanceIds) {
        var requests = new ArrayList<DescribeSpotInstanceRequestsRequest>();
        for (int from = 0; from < instanceIds.size(); from += FILTER_VALUES_MAX) {
            var ids = instanceIds.subList(from, Math.min(instanceIds.size(), from + FILTER_VALUES_MAX));
            requests.add(DescribeSpotInstanceRequestsRequest.builder()
                    .filters(filter("instance-id", ids))
                    .maxResults(PAGE_SIZE)
                    .build());
        }
        return requests;
    }

    /** Hashes both, because a token has at most 64 characters. */
    private static String clientToken(String cluster, String machineId) {
        return UUID.nameUUIDFromBytes((cluster + "/" + machineId).getBytes(UTF_8))
                .toString();
    }

    private static LaunchTemplateSpecification template(LaunchSettings settings) {
        var name = settings.get(LaunchSettings.TEMPLATE).orElseThrow();
        var template = LaunchTemplateSpecification.builder();
        settings.get(LaunchSettings.TEMPLATE_VERSION).ifPresent(template::version);
        return (TEMPLATE_ID.matcher(name).matches()
                        ? template.launchTemplateId(name)
                        : template.launchTemplateName(name))
                .build();
    }

    private static String userData(LaunchSettings settings, MachineRequest machine) throws ProviderException {
        var bootScript = settings.get(LaunchSettings.BOOT_SCRIPT);
        var script = StartupScript.of(bootScript, machine).getBytes(UTF_8);
        // A pool whose image has Moorage may use all the room.
        for (var install : List.of(NO_ROOM_TO_INSTALL, "")) {
            if (script.length > USER_DATA_BYTES_MAX) {
                script = StartupScript.of(
                                bootScript,
                                new MachineRequest(machine.id(), machine.type(), machine.agentArguments(), install))
                        .getBytes(UTF_8);
            }
        }
        if (script.length > USER_DATA_BYTES_MAX) {
            throw new ProviderException(
                    ProviderException.Kind.REJECTED,
                    "Cannot start machine '%s': its user data has %d bytes (limit %d). Shorten 'bootScript' or the attributes."
                            .formatted(machine.id(), script.length, USER_DATA_BYTES_MAX));
        }
        return Base64.getEncoder().encodeToString(script);
    }

    private static Filter filter(String name, List<String> values) {
        return Filter.builder().name(name).values(values).build();
    }
}
