package dev.trimtab.controller.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.http.KubernetesApi;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the controllers on Kubernetes: the pods behind a headless service in this pod's namespace. Pods that are not
 * ready are included, because all of them may be starting. While the API server does not answer, the last known
 * addresses stay.
 *
 * <p>Hazelcast's own discovery needs rights outside the namespace, and ends the member after an unexpected answer. The
 * DNS name of the service would need a working cluster DNS, and resolvers cache the old address of a pod. This class
 * needs only {@code list} of {@code endpointslices}.
 *
 * <p>Names of pods in {@code TRIMTAB_CLUSTER_MEMBERS} would need cluster DNS, too, and change with the number of replicas.
 */
public final class ServicePods {
    /** Hazelcast repeats the discovery every few seconds, and waits for the first result before it starts a member. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Logger LOG = LoggerFactory.getLogger(ServicePods.class);

    private final KubernetesApi api;
    private final String service;
    private volatile List<String> known = List.of();
    private volatile String lastLogged = "";

    ServicePods(KubernetesApi api, String service) {
        this.api = api;
        this.service = service;
    }

    /** Reads {@code TRIMTAB_CLUSTER_SERVICE} and adds problems to the list. */
    public static Optional<ServicePods> read(Map<String, String> variables, List<String> problems) {
        String service = variables.getOrDefault("TRIMTAB_CLUSTER_SERVICE", "").strip();
        if (service.isEmpty()) {
            return Optional.empty();
        }
        if (!variables.getOrDefault("TRIMTAB_CLUSTER_MEMBERS", "").isBlank()) {
            problems.add("TRIMTAB_CLUSTER_SERVICE and TRIMTAB_CLUSTER_MEMBERS are both set: set only one of them to"
                    + " find the other controllers");
        }
        try {
            KubernetesApi api = KubernetesApi.of(variables);
            api.namespace();
            return Optional.of(new ServicePods(api, service));
        } catch (IOException noPod) {
            problems.add(
                    "TRIMTAB_CLUSTER_SERVICE is set, but the pods behind it cannot be read: " + noPod.getMessage());
            return Optional.empty();
        }
    }

    /** The name of the service. */
    String service() {
        return service;
    }

    /** The pods' addresses, including this pod's; the last known ones if the API server cannot be reached. */
    List<String> addresses() {
        String trouble = refresh();
        if (!trouble.equals(lastLogged)) {
            lastLogged = trouble;
            if (!trouble.isEmpty()) {
                LOG.warn(
                        "Cannot read the pods of service {}; using the {} known before: {}",
                        service,
                        known.size(),
                        trouble);
            }
        }
        return known;
    }

    /** Updates the addresses. Returns the problem, or an empty text. */
    private String refresh() {
        try {
            String path = "/apis/discovery.k8s.io/v1/namespaces/" + api.namespace()
                    + "/endpointslices?labelSelector=kubernetes.io%2Fservice-name%3D" + service;
            return switch (api.send("GET", path, "application/json", "", TIMEOUT)) {
                case KubernetesApi.Answer.None(String reason) -> reason;
                case KubernetesApi.Answer.Status(int code, String body) -> {
                    if (code != 200) {
                        yield api + " answered " + code + " to the request for endpointslices";
                    }
                    known = read(body);
                    yield "";
                }
            };
        } catch (JsonProcessingException malformed) {
            return api + " answered with something other than JSON";
        } catch (IOException unreadable) {
            return unreadable.toString();
        }
    }

    private static List<String> read(String slices) throws JsonProcessingException {
        List<String> addresses = new ArrayList<>();
        for (JsonNode slice : JSON.readTree(slices).path("items")) {
            for (JsonNode endpoint : slice.path("endpoints")) {
                endpoint.path("addresses").forEach(address -> addresses.add(address.asText()));
            }
        }
        return List.copyOf(addresses);
    }
}
