using Google.Protobuf;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Options;
using Microsoft.OpenApi;

namespace Ecom.Console.Otlp;

/// <summary>
/// Writes every error of an export, including those of the middleware, as OTLP requires: a <c>google.rpc.Status</c> in
/// the encoding of the request.
/// </summary>
internal sealed class OtlpErrors(IOptions<ProblemDetailsOptions> options) : IProblemDetailsWriter
{
    private const int MessageField = 2;

    /// <summary>Replaces the problem details in the API reference of an export route.</summary>
    public static Task DescribeAsync(OpenApiOperation operation)
    {
        foreach (var status in operation.Responses!.Keys.Where(status => status[0] is '4' or '5').ToArray())
        {
            operation.Responses[status] = new OpenApiResponse
            {
                Description = "A `google.rpc.Status`, whose `message` gives the cause.",
                Content = operation.Responses["200"].Content,
            };
        }

        return Task.CompletedTask;
    }

    public bool CanWrite(ProblemDetailsContext context) => OtlpEndpoints.IsExport(context.HttpContext.Request);

    public async ValueTask WriteAsync(ProblemDetailsContext context)
    {
        options.Value.CustomizeProblemDetails?.Invoke(context);
        var (problem, http) = (context.ProblemDetails, context.HttpContext);
        var message = problem.Detail ?? problem.Title ?? ReasonPhrases.GetReasonPhrase(http.Response.StatusCode);
        var result = http.Request.HasJsonContentType()
            ? Results.Json(new { message }, contentType: OtlpEndpoints.JsonType)
            : Results.Bytes(Encode(message), OtlpEndpoints.ProtobufType);
        await result.ExecuteAsync(http);
    }

    private static byte[] Encode(string message)
    {
        using var status = new MemoryStream();
        using (var output = new CodedOutputStream(status, leaveOpen: true))
        {
            output.WriteTag(MessageField, WireFormat.WireType.LengthDelimited);
            output.WriteString(message);
        }

        return status.ToArray();
    }
}
