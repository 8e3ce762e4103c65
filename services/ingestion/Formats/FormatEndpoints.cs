using Ecom.Hosting.Http;
using Ecom.Hosting.OpenApi;
using Ecom.Ingestion.Envelopes;
using Ecom.Ingestion.Events;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.Extensions.Options;

namespace Ecom.Ingestion.Formats;

/// <summary>Maps the endpoints for events in formats other than Segment's.</summary>
internal static class FormatEndpoints
{
    private static readonly EventRoute _forAll = new(IsLibraryOnly: false);
    private static readonly EventRoute _forGoogle = new(IsLibraryOnly: true, KeyParameter: "api_secret");

    public static void MapFormats(this IEndpointRouteBuilder events)
    {
        events.MapPost("/v1/events", SendCloudEvents).WithMetadata(_forAll)
            .Accepts<CloudEventRequest>(CloudEvents.EventMediaType, CloudEvents.BatchMediaType, "application/json")
            .WithBody<CloudEventRequest[]>(CloudEvents.BatchMediaType)
            .WithBody<SentEvent>(
                "application/json",
                """{"event": "Product Viewed", "userId": "ann", "properties": {"product_id": "mug"}}""")
            .AlsoProduces<BatchResponse>()
            .Produces<TrackResponse>(StatusCodes.Status202Accepted)
            .ProducesProblem(StatusCodes.Status422UnprocessableEntity)
            .WithSummary("Receives events in the CloudEvents 1.0 format.")
            .WithDescription("Send a single event, with its attributes in the body or in headers, or a batch.");
        events.MapPost("/mp/collect", SendGoogleEvents).WithMetadata(_forGoogle)
            .Accepts<GoogleEventsRequest>("application/json", "text/plain")
            .Produces<BatchResponse>()
            .ProducesErrors(422)
            .WithSummary("Receives events in the Measurement Protocol of Google Analytics 4.")
            .WithDescription(
                "Pass the key as api_secret. The fields ip_override and user_agent, in the request or in an "
                + "event's params, map to context.ip and context.userAgent, and user_location.country_id maps to "
                + "context.country. The field device.category (mobile, tablet or desktop) takes precedence over the "
                + "user agent. The user_data object becomes an identify event with the country, region and city of "
                + "the first address, and with email_address and phone_number if they are sent unhashed. Google's "
                + "SHA-256 hashes cannot be matched with Ecom's keyed hashes, so they are not stored. The ignored "
                + "field of each result lists which of these values were discarded.");
    }

    private static async Task<IResult> SendCloudEvents(
        HttpContext context, Intake intake, CloudEvents format, CancellationToken cancellation)
    {
        var request = context.Request;
        if (request.ContentType?.StartsWith(CloudEvents.BatchMediaType, StringComparison.OrdinalIgnoreCase) is true)
        {
            return await intake.ReceiveBatchAsync(context, BatchSlicer.SliceArray, Read, cancellation);
        }

        if (BinaryCloudEvents.IsBinary(request))
        {
            return await intake.ReceiveOneAsync(
                context, (data, receipt) => Read(BinaryCloudEvents.ToJson(request, data), receipt), cancellation);
        }

        return request.ContentType?.StartsWith(CloudEvents.EventMediaType, StringComparison.OrdinalIgnoreCase) is true
            ? await intake.ReceiveOneAsync(context, Read, cancellation)
            : ApiErrors.Create(
                StatusCodes.Status400BadRequest,
                $"Send the content type {CloudEvents.EventMediaType}, or the header ce-type. "
                    + "Events in Segment's format go to /v1/batch.",
                "Not a CloudEvent");

        ReadEvent Read(ReadOnlyMemory<byte> json, Receipt receipt) =>
            intake.ReadEvent(format.Translate(json), receipt);
    }

    private static Task<Results<Accepted<BatchResponse>, ProblemHttpResult>> SendGoogleEvents(
        HttpContext context, Intake intake, IOptions<IngestionOptions> options, CancellationToken cancellation) =>
        intake.ReceiveBatchAsync(
            context,
            body => GoogleAnalytics.Translate(body, IngestionOptions.MaxBatchEvents),
            intake.ReadEvent,
            cancellation);
}
