using System.CommandLine;
using System.Globalization;
using Ecom.Cli.Services;
using Spectre.Console;

namespace Ecom.Cli.Commands;

/// <summary><c>./ecom status</c></summary>
internal static class StatusCommand
{
    private const double BytesPerMegabyte = 1024 * 1024;

    public static Command Create()
    {
        var json = new Option<bool>("--json") { Description = "Prints JSON instead of a table." };
        var command = new Command(
            "status", "Shows services and servers. Returns 1 if a service is not ready.") { json };
        command.SetAction((parsed, cancellation) => RunAsync(parsed.GetValue(json), cancellation));
        return command;
    }

    private static async Task<int> RunAsync(bool json, CancellationToken cancellation)
    {
        var installation = Installation.Resolve();
        var processes = installation.Local is { } instance
            ? await new EcomSystem(instance).StatusAsync(cancellation)
            : await Task.WhenAll(ServiceDefinition.All.Select(
                service => ServiceProbe.ReadAsync(installation, service.Name, cancellation)));
        Terminal.Show(processes, json, () =>
        {
            AnsiConsole.Write(installation.Local is null ? RemoteTable(processes) : LocalTable(processes));
            foreach (var note in processes.SelectMany(
                one => new[] { one.Problem, one.Rebuild, one.Failing, one.Warning }.OfType<string>(),
                (process, text) => $"{process.Name}: {text}"))
            {
                AnsiConsole.MarkupLineInterpolated($"[yellow]{note}[/]");
            }
        });
        return processes.All(process => process.Ready || process.Kind == "server") ? 0 : 1;
    }

    private static string FormatState(ProcessStatus process) => process switch
    {
        { Ready: true } => "[green]ready[/]",
        { ProcessId: not null } or { Responds: true } => "[yellow]not ready[/]",
        _ => "[grey]down[/]",
    };

    private static Table RemoteTable(IReadOnlyList<ProcessStatus> services)
    {
        var table = new Table().Border(TableBorder.Rounded).AddColumns("name", "address", "state");
        foreach (var service in services)
        {
            table.AddRow(Markup.Escape(service.Name), Markup.Escape(service.Address ?? "–"), FormatState(service));
        }

        return table;
    }

    private static Table LocalTable(IReadOnlyList<ProcessStatus> processes)
    {
        var table = new Table().Border(TableBorder.Rounded);
        table.AddColumns("name", "kind", "pid", "address", "state");
        table.AddColumn(new TableColumn("memory").RightAligned());
        foreach (var process in processes)
        {
            table.AddRow(
                Markup.Escape(process.Name),
                process.Kind,
                process.ProcessId is { } id ? id.ToString(CultureInfo.InvariantCulture) : "–",
                Markup.Escape(process.Address ?? "–"),
                FormatState(process),
                process.ProcessId is null ? "–" : $"{process.MemoryBytes / BytesPerMegabyte:0} MB");
        }

        return table;
    }
}
