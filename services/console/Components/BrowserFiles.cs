using System.Net;
using Ecom.Console.Api;
using Ecom.Hosting.Http;
using Microsoft.AspNetCore.Components.Forms;
using Microsoft.JSInterop;

namespace Ecom.Console.Components;

/// <summary>Reads the files that a user chooses.</summary>
internal static class BrowserFiles
{
    /// <exception cref="ApiException">The file cannot be read, or is too large, which adds the advice.</exception>
    public static async Task<byte[]> ReadAllAsync(this IBrowserFile file, int maxBytes, string advice)
    {
        if (file.Size > maxBytes)
        {
            throw new ApiException(
                HttpStatusCode.BadRequest, $"The file is larger than {maxBytes / BodyLimits.MiB} MB. {advice}");
        }

        try
        {
            var bytes = new byte[file.Size];
            await using var stream = file.OpenReadStream(maxBytes);
            await stream.ReadExactlyAsync(bytes);
            return bytes;
        }
        catch (Exception error)
            when (error is IOException or InvalidOperationException or JSException or TimeoutException)
        {
            // Browsers do not read a file that has changed since it was chosen.
            throw new ApiException(HttpStatusCode.BadRequest, "The file cannot be read. Choose it again.");
        }
    }
}
