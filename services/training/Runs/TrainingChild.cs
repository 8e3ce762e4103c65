using System.Diagnostics;
using System.Net.Sockets;
using System.Text.Json;
using System.Threading.Channels;
using Ecom.Hosting.Http;
using Ecom.Training.Data;
using Ecom.Training.DataChecks;
using Ecom.Training.Tasks;
using Ecom.Training.Trainers;

namespace Ecom.Training.Runs;

/// <summary>
/// The entry point of the training process, which has no bus, web server or database. It reads tasks from standard
/// input and their data from the owning service, and produces an artefact and a result for each. A failure ends it.
/// </summary>
internal static class TrainingChild
{
    public const string KeyVariable = "Keys__Own";

    /// <summary>Exit code of a run that cannot succeed; the reason is the last line of standard output.</summary>
    private const int Failed = 1;

    public static async Task<int> RunAsync()
    {
        if (Environment.GetEnvironmentVariable(LowPriority.Variable) != bool.FalseString)
        {
            await LowPriority.ApplyAsync();
        }

        var progress = new TrainingProgress(Console.OpenStandardOutput());
        using var input = new StreamReader(Console.OpenStandardInput());
        var lines = Channel.CreateUnbounded<string>();
        _ = Task.Run(() => ReadUntilParentEndsAsync(input, lines.Writer));
        try
        {
            while (JsonSerializer.Deserialize<TrainingTask>(await lines.Reader.ReadAsync(), JsonSerializerOptions.Web)
                is { } task)
            {
                progress.Finish(await TrainAsync(task, progress));
            }
        }
        catch (Exception error) when (error is TrainingException or TrainerOptionsException)
        {
            progress.Fail(error.Message);
        }
        catch (OutOfMemoryException)
        {
            progress.Fail("The training process ran out of memory. Raise Training:MemoryLimitMegabytes, or train on "
                + "less with historyDays.");
        }
        catch (IOException error)
        {
            progress.Fail($"The artefact could not be written: {error.Message} Check that the disk has space.");
        }

        return Failed;
    }

    private static async Task<TrainingResult> TrainAsync(TrainingTask task, TrainingProgress progress)
    {
        var trainer = TrainerCatalogue.Find(task.Trainer)
            ?? throw new TrainingException($"There is no trainer '{task.Trainer}'. Known: {TrainerCatalogue.Names}.");
        var feed = trainer.Feed;
        var address = Environment.GetEnvironmentVariable(DataFeed.GetVariableName(feed.Service))
            ?? throw new TrainingException($"Services:{feed.Service}, the address of the {feed.ServiceTitle}, is not "
                + "configured. Set it and start again.");
        var sockets = new SocketsHttpHandler { ConnectCallback = ConnectAsync };
        using var http = new HttpClient(new StallHandler(TimeProvider.System) { InnerHandler = sockets })
        {
            BaseAddress = new Uri(address.TrimEnd('/') + "/"),
            Timeout = Timeout.InfiniteTimeSpan,
        };
        http.DefaultRequestHeaders.Add("X-Api-Key", Environment.GetEnvironmentVariable(KeyVariable));
        await using var artefact = File.Create(task.ArtefactFile);
        var source = new DataSource(http, feed, new DataInspection(task, progress.ReportChecks));
        var result = await trainer.TrainAsync(task, source, artefact, progress, CancellationToken.None);
        // The version must not be registered before its bytes are on disk.
        artefact.Flush(flushToDisk: true);
        return result;
    }

    // The first row can take any time, because the history is sorted first. Keep-alive probes notice a lost peer.
    private static async ValueTask<Stream> ConnectAsync(
        SocketsHttpConnectionContext context, CancellationToken cancellation)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        try
        {
            socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true);
            socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime, 10);
            socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveInterval, 2);
            await socket.ConnectAsync(context.DnsEndPoint, cancellation);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    // Standard input closes whenever the parent dies. Another replica then takes over the run, and no one would receive
    // this process's result.
    private static async Task ReadUntilParentEndsAsync(StreamReader input, ChannelWriter<string> lines)
    {
        while (await input.ReadLineAsync() is { } line)
        {
            await lines.WriteAsync(line);
        }

        using var self = Process.GetCurrentProcess();
        self.Kill();
    }
}
