using System.Text.Json;
using Ecom.Algorithms.Fraud;
using Ecom.Fraud.Rules;
using Ecom.Hosting.Settings;
using Ecom.Messaging;
using Ecom.Shops.Privacy;

namespace Ecom.Fraud.Replay;

/// <summary>
/// Runs the service as a console filter for <c>./ecom evaluate decisions</c>. It reads checkouts and messages, one per
/// line, and writes a decision for each checkout that is not a backfill. It uses no bus, database or web server.
/// </summary>
/// <remarks>
/// The line <c>reset</c> returns to the state at the line <c>save</c>, or to an empty shop if there was none. The
/// shop's history is therefore sent only once.
/// </remarks>
internal static class ReplayProcess
{
    /// <summary>The first command-line argument that selects this mode. The path of a model file may follow.</summary>
    public const string Command = "replay";

    // No hash leaves the process, so the key need not be secret.
    private static readonly PersonalData _personal = new(new byte[32]);

    public static async Task<int> RunAsync(string? modelFile)
    {
        var (options, settings) = (new FraudOptions(), new ConfigurationBuilder().AddEnvironmentVariables().Build());
        settings.GetSettings<FraudOptions>(FraudOptions.Section).Bind(options);
        if (new FraudOptionsValidator().Validate(null, options) is { Failed: true } invalid)
        {
            await Console.Error.WriteLineAsync(invalid.FailureMessage);
            return 1;
        }

        using var input = new StreamReader(Console.OpenStandardInput());
        await using var output = new StreamWriter(Console.OpenStandardOutput());
        await RunAsync(ReplayConfig.Create(options, Read(modelFile)), input, output);
        return 0;
    }

    /// <summary>Reads messages from the input and writes decisions to the output, one per line.</summary>
    public static async Task RunAsync(ReplayConfig config, TextReader input, TextWriter output)
    {
        var (replay, saved) = (new PaymentReplay(config), (PaymentReplay?)null);
        while (await input.ReadLineAsync() is { } line)
        {
            if (line is "save" or "reset")
            {
                saved = line == "save" ? replay : saved;
                replay = new PaymentReplay(config, saved);
                continue;
            }

            var message = JsonSerializer.Deserialize<LogMessage>(line, JsonSerializerOptions.Web)!;
            if (message.Name != nameof(ReplayedCheckout))
            {
                replay.Process(message.Read());
            }
            else if (Decide(replay, message.Body.Deserialize<ReplayedCheckout>(JsonSerializerOptions.Web)!) is { } made)
            {
                await output.WriteLineAsync(JsonSerializer.Serialize(made, JsonSerializerOptions.Web));
            }
        }
    }

    private static ReplayedDecision? Decide(PaymentReplay replay, ReplayedCheckout checkout)
    {
        var request = checkout.Request;
        var payment = request.ToPayment(request.Currency!, _personal, request.AttemptedAt!.Value);
        if (checkout.Backfill)
        {
            replay.Observe(payment);
            return null;
        }

        var result = replay.Decide(payment, checkout.Bank, checkout.BankAfterStepUp);
        return ReplayedDecision.From(payment.PaymentId, result);
    }

    private static FraudModel? Read(string? file)
    {
        if (string.IsNullOrEmpty(file))
        {
            return null;
        }

        using var stream = File.OpenRead(file);
        return FraudModel.Read(stream);
    }
}
