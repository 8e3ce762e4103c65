using System.Diagnostics;
using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Nodes;
using Ecom.Cli.Demo;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Xunit;

namespace Ecom.IntegrationTests.WholeSystem;

/// <summary>A real Kubernetes API server without controllers or nodes, so no pod runs.</summary>
public sealed class KubernetesApi : IAsyncLifetime
{
    private static readonly string[] _release =
    [
        "ecom", Path.Combine(Repository.Root, "deploy/helm"),
        "--values", Path.Combine(Repository.Root, "tests/Ecom.IntegrationTests/WholeSystem/chart-values.yaml"),
    ];

    private string _tools = "";

    internal InstanceDirectory Instance { get; } =
        new(Path.Combine(Repository.OwnTestInstances, Guid.NewGuid().ToString("n")[..12]));

    public async Task InitializeAsync()
    {
        _tools = await CondaTools.InstallAsync(
            "kubernetes-helm=4.2", "kubernetes-server=1.34", "kubernetes-client=1.34", "etcd=3.4");
        var etcd = $"http://127.0.0.1:{await Instance.Ports.AssignAsync("etcd", default)}";
        var peer = $"http://127.0.0.1:{await Instance.Ports.AssignAsync("etcd-peer", default)}";
        var port = await Instance.Ports.AssignAsync("kube-apiserver", default);
        using var key = RSA.Create(2048);
        Instance.WritePrivate("accounts.key", key.ExportRSAPrivateKeyPem());
        Instance.WritePrivate("tokens.csv", $"{Instance.Secret("token")},test,1,system:masters");
        Instance.WritePrivate("kubeconfig", $$"""
            apiVersion: v1
            kind: Config
            current-context: test
            contexts: [{ name: test, context: { cluster: test, user: test, namespace: shop } }]
            users: [{ name: test, user: { token: "{{Instance.Secret("token")}}" } }]
            clusters:
              - name: test
                cluster: { server: "https://127.0.0.1:{{port}}", certificate-authority: certs/apiserver.crt }
            """);
        Start(
            "etcd", $"--listen-client-urls={etcd}", $"--advertise-client-urls={etcd}", $"--listen-peer-urls={peer}",
            $"--initial-advertise-peer-urls={peer}", $"--initial-cluster=default={peer}");
        Start(
            "kube-apiserver", $"--etcd-servers={etcd}", "--bind-address=127.0.0.1", "--advertise-address=127.0.0.1",
            "--endpoint-reconciler-type=none", $"--secure-port={port}", "--cert-dir=certs",
            "--token-auth-file=tokens.csv", "--service-account-key-file=accounts.key",
            "--service-account-signing-key-file=accounts.key", $"--service-account-issuer=https://127.0.0.1:{port}");
        await Eventually.ReadAsync(() => RunAsync("kubectl", ["get", "--raw=/readyz"]), ready => ready.ExitCode == 0);
        await KubectlAsync("create", "namespace", "shop");
        await KubectlAsync("label", "namespace", "shop", "pod-security.kubernetes.io/warn=restricted");
    }

    public Task DisposeAsync() => EcomSystem.RemoveAsync(Instance.Root, default);

    public async Task<string> KubectlAsync(params string[] arguments) =>
        AssertClean(await RunAsync("kubectl", arguments));

    /// <summary>Returns the stored objects of a kind by name.</summary>
    public async Task<Dictionary<string, JsonNode>> ListAsync(string kind) =>
        JsonNode.Parse(await KubectlAsync("get", kind, "--output=json"))!["items"].Rows()
            .ToDictionary(item => (string)item["metadata"]!["name"]!);

    /// <summary>Returns the output of a tool that must have succeeded without a warning.</summary>
    internal static string AssertClean(CommandResult result)
    {
        Assert.True(result.ExitCode == 0 && !result.Output.Contains("Warning: ", StringComparison.OrdinalIgnoreCase)
            && !result.Output.Contains("level=WARN", StringComparison.Ordinal), result.Output);
        return result.Output;
    }

    internal Task<CommandResult> RenderAsync(params string[] options) =>
        RunAsync("helm", ["template", .. _release, .. options]);

    /// <summary>Installs or upgrades the chart, and stands in for the controller of its migration job.</summary>
    /// <param name="runJob">Takes the job's pod template, and returns whether it succeeded.</param>
    /// <param name="options">More options for Helm.</param>
    internal async Task<CommandResult> DeployAsync(Func<JsonNode, Task<bool>> runJob, params string[] options)
    {
        using var abandoned = new CancellationTokenSource();
        var helm = RunAsync(
            "helm", ["upgrade", "--install", "--timeout=20m", .. _release, .. options], abandoned.Token);
        try
        {
            var job = await Eventually.ReadAsync(
                async () => (await ListAsync("jobs")).Values
                    .SingleOrDefault(one => one["status"]!["startTime"] is null),
                found => found is not null || helm.IsCompleted);
            if (job is not null)
            {
                await FinishAsync((string)job["metadata"]!["name"]!, await runJob(job["spec"]!["template"]!));
            }

            return await helm;
        }
        finally
        {
            await abandoned.CancelAsync();
        }
    }

    private Task<string> FinishAsync(string job, bool succeeded)
    {
        const string Time = "2026-01-01T00:00:00Z";
        string[] conditions = succeeded ? ["SuccessCriteriaMet", "Complete"] : ["FailureTarget", "Failed"];
        var status = new
        {
            startTime = Time,
            completionTime = succeeded ? Time : null,
            conditions = conditions.Select(type => new { type, status = "True" }),
        };
        return KubectlAsync(
            "patch", "job", job, "--subresource=status", "--type=merge",
            "--patch", JsonSerializer.Serialize(new { status }));
    }

    // The empty environment keeps the tools away from the developer's own clusters.
    private Task<CommandResult> RunAsync(string tool, string[] arguments, CancellationToken cancellation = default)
    {
        var start = new ProcessStartInfo(
            Path.Combine(_tools, tool), ["--kubeconfig", Path.Combine(Instance.Root, "kubeconfig"), .. arguments]);
        start.Environment.Clear();
        start.Environment["HOME"] = Instance.Root;
        return ExternalCommand.TryRunAsync(start, _ => { }, cancellation);
    }

    private void Start(string server, params string[] arguments) => Instance.Processes.Start(new DetachedStart
    {
        Name = server,
        Command = [Path.Combine(_tools, server), .. arguments],
        LogPath = Instance.GetLogPath(server),
        WorkingDirectory = Instance.Root,
        Environment = new Dictionary<string, string>(),
    });
}
