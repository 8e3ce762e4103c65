using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Ecom.Algorithms.Fraud;
using Ecom.Cli.Demo;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Payments;
using Ecom.Fraud;
using Ecom.Fraud.Features;
using Ecom.Fraud.Labels;
using Ecom.Fraud.Replay;
using Ecom.Simulator;
using Ecom.UnitTests.Training;
using Read = Ecom.UnitTests.Ingestion.Read;

namespace Ecom.UnitTests.Fraud;

/// <summary>Trains a fraud model in memory, on the demo's shop and with the demo's settings.</summary>
internal static class DemoFraudModel
{
    public static async Task<FraudModel> TrainAsync()
    {
        var replay = new PaymentReplay(ReplayConfig.Create(new FraudOptions(), model: null));
        var payments = new Dictionary<string, JsonObject>();
        var events = ShopSimulator.Generate(new ShopOptions(), Read.Now).Events.Where(one =>
            one.Name is "Checkout Started" or "Order Completed" or "Payment Attempted" or "Payment Disputed");
        foreach (var message in events.Select(one => Read.Json(Encoding.UTF8.GetString(one.Json.Span)).Message!))
        {
            if (message is PaymentAttempted payment)
            {
                var line = PlantedFraud.Payment(payment.AttemptedAt, 0, 0, payments.Count);
                var vector = replay.Observe(payment);
                line["values"] = ToJson(PaymentVector.ModelNames.Select(name => vector.GetValueOrDefault(name)));
                line["refused"] = payment.Succeeded == false;
                payments[payment.PaymentId] = line;
                continue;
            }

            replay.Process(message is Interaction seen ? new InteractionsRecorded { Interactions = [seen] } : message);
            if (message is PaymentDisputed dispute)
            {
                PlantedFraud.Labelled(payments[dispute.PaymentId], dispute.DisputedAt, LabelStore.IsFraud(dispute));
            }
        }

        var header = PlantedFraud.Header();
        header["names"] = ToJson(PaymentVector.ModelNames);
        var (_, artefact) = await InProcessTraining.RunAsync(
            DemoRun.Fraud.Trainer, PlantedFraud.Lines([header, .. payments.Values]), DemoRun.Fraud.Options);
        return FraudModel.Read(new MemoryStream(artefact));
    }

    private static JsonNode? ToJson<T>(T value) => JsonSerializer.SerializeToNode(value);
}
