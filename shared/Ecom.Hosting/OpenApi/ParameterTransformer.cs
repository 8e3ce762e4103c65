using System.Reflection;
using Microsoft.AspNetCore.Mvc.Infrastructure;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Ecom.Hosting.OpenApi;

/// <summary>Describes parameters, including the conventions for paging and formats that all lists share.</summary>
internal sealed class ParameterTransformer : IOpenApiOperationTransformer
{
    private static readonly Dictionary<string, string> _conventions = new()
    {
        ["limit"] = "The maximum number of items to return.",
        ["cursor"] = "The cursor from the previous page. Omit it for the first page.",
        ["format"] = "The format of the response, named after one of its media types, such as `csv`.",
        ["separator"] = "What separates the file's columns: `comma`, `semicolon`, `tab` or `bar`.",
        ["dates"] = "How the file writes dates: `day-first`, `month-first`, a language such as `de`, or a pattern.",
        ["decimal"] = "The file's decimal sign: `point` or `comma`.",
        ["ids"] = "Whether the file's ids such as 4,711 are `numbers`, or stay `as-written`.",
    };

    public Task TransformAsync(
        OpenApiOperation operation, OpenApiOperationTransformerContext context, CancellationToken cancellationToken)
    {
        var parameters = (operation.Parameters ?? []).OfType<OpenApiParameter>().ToDictionary(one => one.Name!);
        foreach (var (name, parameter) in parameters)
        {
            var source = context.Description.ParameterDescriptions.First(one => one.Name == name).ParameterDescriptor;

            // A parameter of an [AsParameters] type is one of its properties.
            var property = (source as IParameterInfoParameterDescriptor)?.ParameterInfo.Member as PropertyInfo;
            parameter.Description ??=
                (property is null ? null : XmlComments.GetDescription(property))
                ?? _conventions.GetValueOrDefault(name);
        }

        if (operation.Responses!.GetValueOrDefault("200") is OpenApiResponse success)
        {
            DescribeList(success, parameters);
        }

        return Task.CompletedTask;
    }

    private static void DescribeList(OpenApiResponse success, Dictionary<string, OpenApiParameter> parameters)
    {
        var text = new OpenApiSchema { Type = JsonSchemaType.String };
        if (parameters.ContainsKey("format"))
        {
            success.Content!["text/csv"] = new OpenApiMediaType { Schema = text };
        }

        if (parameters.ContainsKey("cursor") && parameters.ContainsKey("limit"))
        {
            (success.Headers ??= new Dictionary<string, IOpenApiHeader>())["Link"] = new OpenApiHeader
            {
                Description = "The address of the next page, with `rel=\"next\"`. The last page has none.",
                Schema = text,
            };
        }
    }
}
