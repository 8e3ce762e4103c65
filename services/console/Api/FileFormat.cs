namespace Ecom.Console.Api;

/// <summary>A service's question about the format of an uploaded file.</summary>
/// <param name="Parameter">The query parameter that answers it, or "charset".</param>
/// <param name="Cause">What is unclear.</param>
/// <param name="Choices">How each answer reads a value of the file.</param>
public sealed record FormatQuestion(string Parameter, string Cause, OrderedDictionary<string, string> Choices);

/// <summary>Sends one file, and keeps the questions about its format with the user's answers.</summary>
public sealed class FileFormat
{
    public OrderedDictionary<string, FormatQuestion> Questions { get; } = [];

    public Dictionary<string, string> Answers { get; } = [];

    /// <exception cref="ApiException">The file was rejected, or there is a new question.</exception>
    public async Task<T> SendAsync<T>(Resource address, HttpMethod method, byte[] file)
    {
        using var body = new ByteArrayContent(file);
        body.Headers.ContentType = new("text/csv", Answers.GetValueOrDefault("charset") is [_, ..] name ? name : null);
        try
        {
            return await Answers.Where(answer => answer.Key != "charset")
                .Aggregate(address, (target, answer) => target.With(answer.Key, answer.Value))
                .ChangeAsync<T>(method, body);
        }
        catch (ApiException error) when (error.Question is { } question)
        {
            Questions[question.Parameter] = question;
            throw new ApiException(error.Status, "Nothing was saved. Choose the format above, and upload again.");
        }
    }
}
